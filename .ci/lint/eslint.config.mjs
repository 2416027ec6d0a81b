// ESLint's recommended rules. lint.sh passes the files to check; patterns are relative to the repository root.
import js from '@eslint/js';
import globals from 'globals';

const browserCode = ['static/**', 'web/**', 'internal/**', 'test/browser/**', 'test/compat/**'];

const useElement = 'Use element() from static/site/elements.js.';
const createElement = 'CallExpression[callee.property.name="createElement"]';
const elementHelpers = [
  { selector: `${createElement}[arguments.0.type="Identifier"]`, message: useElement },
  { selector: `CallExpression[callee.property.name="assign"] > ${createElement}`, message: useElement },
];

/** @type {import('eslint').Linter.Config[]} */
export default [
  js.configs.recommended,
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  { files: browserCode, languageOptions: { globals: { ...globals.browser, ...globals.worker } } },
  {
    files: ['static/**'],
    ignores: ['static/site/elements.js'],
    rules: { 'no-restricted-syntax': ['error', ...elementHelpers] },
  },
  { ignores: browserCode, languageOptions: { globals: globals.node } },
];
