// SPDX-License-Identifier: Apache-2.0
// The policies of the namespaces that have one.

import { itemsOf } from '../model/api.js';
import { algorithm, flagValue, number, span as duration } from '../model/text.js';
import { card, list } from '../parts/blocks.js';
import { chips, footnote, muted } from '../parts/marks.js';
import { nothing, shown, useScan } from '../parts/reading.js';
import { tags } from '../parts/tags.js';

const { div, span } = tags;

const approvals = ({ requiredApprovals }) =>
  requiredApprovals.map(({ operation, count }) => div(`${flagValue(operation, 'GUARDED_OPERATION')}: ${count}`));

const COLUMNS = {
  Namespace: ({ name, policy }) => [
    span({ class: 'name' }, name.replace('namespaces/', '')),
    policy.managedBy && div(muted(`managed by ${policy.managedBy}`)),
  ],
  Algorithms: ({ policy }) => (policy.algorithms.length ? chips(policy.algorithms.map(algorithm)) : 'Default'),
  'Minimum strength': ({ policy }) => `${policy.minimumStrengthBits} bits`,
  Approvals: ({ policy }) => approvals(policy),
  'Longest lease': ({ policy }) => (policy.maxLease ? duration(policy.maxLease) : 'Default'),
  'Key quota': ({ policy }) => (policy.maxKeys ? number(policy.maxKeys) : 'None'),
};

export function Policies() {
  const scan = useScan((signal) => itemsOf('/v1/namespacePolicies', {}, 'policies', signal), []);
  return card(
    'Namespace policies',
    shown(scan, (all, whole) => list(all, COLUMNS, nothing(whole, 'No namespace has a policy of its own.'))),
    footnote('Without a policy, keys need 128 bits, and each guarded operation needs one approval.'),
  );
}
