// SPDX-License-Identifier: Apache-2.0
// The action that asks others for their approval.

import { post } from '../model/api.js';
import { command } from '../model/command.js';
import { brief } from '../model/names.js';
import { constantOf } from '../model/text.js';
import { REASON } from './simple.js';

/** `operation` is such as "destroy-key". */
export const propose = (operation, name, label) => ({
  label,
  submit: 'Propose',
  title: `${label}: ${brief(name)}`,
  text: 'Nobody can do this alone. When others have approved, carry it out under Approvals.',
  done: 'The proposal is awaiting approval.',
  fields: [{ name: 'id', label: 'Name of the proposal', required: true, wide: true }, REASON],
  command: ({ id, reason }) => command('proposal create', [operation, brief(name)], { id, reason }),
  send: ({ id, reason }, requestId) =>
    post('/v1/proposals', {
      proposalId: id,
      action: { operation: constantOf(operation, 'GUARDED_OPERATION'), resource: name },
      reason,
      requestId,
    }),
});
