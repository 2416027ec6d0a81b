// ESLint's recommended rules. lint.sh passes the files to check; patterns are relative to the repository root.
import js from '@eslint/js';
import globals from 'globals';

const browserCode = ['static/**', 'web/**', 'internal/**', 'test/browser/**', 'test/compat/**'];

/** @type {import('eslint').Linter.Config[]} */
export default [
  js.configs.recommended,
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  { files: browserCode, languageOptions: { globals: { ...globals.browser, ...globals.worker } } },
  { ignores: browserCode, languageOptions: { globals: globals.node } },
];
