// SPDX-License-Identifier: Apache-2.0
// Audit records as a table. Each can be opened to show all that it says.

import { hexOf } from '../model/chain.js';
import { number, words } from '../model/text.js';
import { facts, list } from './blocks.js';
import { at, badge, chips, muted, principal, resource, state } from './marks.js';
import { tags } from './tags.js';

const { code, details, div, summary } = tags;

const inside = (record) =>
  facts({
    Reason: record.reason,
    From: record.source,
    Node: record.node,
    Request: code(record.requestId),
    Details:
      record.details.length && chips(record.details.map(({ name, value }) => `${name}=${value}`)),
    'Chain head': code(hexOf(record.chainHead)),
  });

const COLUMNS = {
  '#Record': (record) => muted(number(record.sequence)),
  'Time (UTC)': (record) => at(record.time),
  Principal: (record) => principal(record.principal),
  Operation: (record) => details(summary(words(record.operation)), inside(record)),
  On: (record) => [resource(record.resource), record.version > 0 && muted(` v${record.version}`)],
  Result: (record) => [
    state(record.decision),
    record.decision === 'DECISION_REJECTED' && div(muted(words(record.reason))),
    !record.intact && div(badge('bad', 'Differs from its canonical bytes')),
  ],
};

/** `intact` says of each record whether its fields are those of its canonical bytes. */
export const recordList = (records, empty) => list(records, COLUMNS, empty);
