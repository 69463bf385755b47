// SPDX-License-Identifier: Apache-2.0
// What most actions have in common.

import { post } from '../model/api.js';
import { command } from '../model/command.js';
import { brief, pathOf } from '../model/names.js';

export const REASON = {
  name: 'reason',
  label: 'Reason, for the record',
  maxLength: 256,
  wide: true,
};

/** An action that sends a name and a reason. `verb` is its command, `method` that of the API. */
export const withReason = (name, verb, method) => ({
  fields: [REASON],
  command: ({ reason }) => command(verb, [brief(name)], { reason }),
  send: ({ reason }, requestId) => post(`${pathOf(name)}:${method}`, { reason, requestId }),
});
