// SPDX-License-Identifier: Apache-2.0
// Sums up the refusals of a period by their causes, as "quorumkeep access explain" does.

import { REFUSED, extent, isLast, pagesOf } from './trail.js';

const MAX_KINDS = 1000;

/** Without a share for each principal, one of them could hide the refusals of the others. */
const MAX_KINDS_PER_PRINCIPAL = 10;

const CAUSES = ['denied_by', 'missing_grant', 'unmet_condition'];

/** Each kind is its last record, with its `causes` and a `count`. */
export async function* refusals(search, signal) {
  const { oldest } = await extent(signal);
  const cut = oldest.sequence !== '1' && Date.parse(oldest.time) >= Date.parse(search.startTime);
  const share = search.principal ? MAX_KINDS : MAX_KINDS_PER_PRINCIPAL;
  const kinds = new Map();
  const shares = new Map();
  let leftOut = 0;
  for await (const page of pagesOf({ ...search, decisions: REFUSED }, signal)) {
    for (const record of page.records) {
      const { principal, operation, resource, reason } = record;
      const causes = record.details.filter((detail) => CAUSES.includes(detail.name));
      const id = JSON.stringify([principal, operation, resource, reason, causes]);
      if (!kinds.has(id)) {
        if (kinds.size === MAX_KINDS || shares.get(principal) === share) {
          leftOut++;
          continue;
        }
        shares.set(principal, (shares.get(principal) ?? 0) + 1);
      }
      kinds.set(id, { ...record, id, causes, count: (kinds.get(id)?.count ?? 0) + 1 });
    }
    const newestFirst = [...kinds.values()].sort((one, other) => other.sequence - one.sequence);
    const sum = { kinds: newestFirst, leftOut, heldSince: cut && oldest.time };
    if (isLast(page)) {
      return sum;
    }
    yield sum;
  }
}
