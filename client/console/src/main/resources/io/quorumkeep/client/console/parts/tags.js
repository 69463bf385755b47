// SPDX-License-Identifier: Apache-2.0
// Elements as functions: `p('text')`, or `p({ class: 'hint' }, 'text')`. Text is always set as
// text. No page makes HTML of a string.

import { h, isValidElement } from '/lib/preact.js';

const isProperties = (value) => value?.constructor === Object && !isValidElement(value);

export const tags = new Proxy({}, {
  get: (_, name) => (first, ...rest) =>
    isProperties(first) ? h(name, first, ...rest) : h(name, null, first, ...rest),
});
