// What the scripts must agree on with a class's server. internal/publish/frontend/class.go takes the values from Go.

/**
 * @typedef {object} Constants
 * @property {Record<'enter' | 'ask' | 'reveal' | 'close' | 'choose' | 'send', number>} requestKinds
 * @property {Record<'wrongVersion' | 'tooFast' | 'noClass' | 'notWhole' | 'full' | 'superseded', string>} refusals
 * @property {string} codeLetters
 * @property {number} codeLength
 * @property {number} maxClassMs
 * @property {number} resultsKeptMs
 * @property {number} maxKeyBytes
 * @property {number} maxNameLength
 * @property {number} maxQuestionBytes
 */

/* global CLASS_CONSTANTS */
/** @type {Constants} */
// @ts-expect-error internal/publish/frontend defines it.
const constants = CLASS_CONSTANTS;

export const {
  requestKinds, refusals,
  codeLetters, codeLength,
  maxClassMs, resultsKeptMs, maxKeyBytes, maxNameLength, maxQuestionBytes,
} = constants;
