// SPDX-License-Identifier: Apache-2.0
// Line drawings on a grid of 16. They stand beside words, never in their place.

import { tags } from './tags.js';

const { path, svg } = tags;

const RING = 'M8 1.75a6.25 6.25 0 1 0 0 12.5a6.25 6.25 0 0 0 0-12.5';

const PATHS = {
  overview: 'M2 2h5v5H2zM9 2h5v5H9zM2 9h5v5H2zM9 9h5v5H9z',
  keys: 'M5 8a3 3 0 1 0 0 6a3 3 0 0 0 0-6M7.2 8.8 13.5 2.5M11.5 4.5l2 2M9.5 6.5 11 8',
  access: 'M8 1.75 2.75 3.5V8c0 3 2.2 5.2 5.25 6.25C11 13.2 13.25 11 13.25 8V3.5z',
  approvals: 'M1.5 8.5l3 3 6-7M8 11l.5.5 6-7',
  audit: 'M2 4h.5M5.5 4H14M2 8h.5M5.5 8H14M2 12h.5M5.5 12H14',
  evidence: 'M9.5 1.75h-6v12.5h9v-9.5zM9.25 2v3h3M6 9.5l1.5 1.5L10 8',
  theme: `${RING}M8 2v12M8 5.5l3-2.5M8 9l5-4M8 12.5 14 7.5`,
  good: `${RING}M5.25 8.25l2 2 3.5-4`,
  warn: 'M8 2 1.5 13.5h13zM8 6.5v3M8 11.5v.01',
  bad: `${RING}M5.75 5.75l4.5 4.5M10.25 5.75l-4.5 4.5`,
  wait: `${RING}M8 4.75V8l2.25 1.5`,
  quiet: `${RING}M5.25 8h5.5`,
};

export const icon = (name) =>
  svg({ class: 'icon', viewBox: '0 0 16 16', 'aria-hidden': true }, path({ d: PATHS[name] }));
