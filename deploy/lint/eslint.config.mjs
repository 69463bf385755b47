// SPDX-License-Identifier: Apache-2.0
import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {files: ['client/console/**'], languageOptions: {globals: globals.browser}},
  {ignores: ['client/console/**'], languageOptions: {globals: globals.node}},
  // Scripts without an extension, which deploy/bin/lint finds by their shebang.
  {files: ['**/!(*.*)']},
];
