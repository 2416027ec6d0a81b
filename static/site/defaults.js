/* global RUN_DEFAULTS */
/**
 * What a script means by leaving out preset, version or tcp-backoff. A script is stored together with this text, so
 * that it keeps its meaning when the defaults change. It is script.CurrentDefaults in Go.
 * @type {string}
 */
// @ts-expect-error internal/publish/frontend defines it.
export const currentDefaults = RUN_DEFAULTS;
