// SPDX-License-Identifier: Apache-2.0
// What the cluster would lose with its site.

import { count, number } from '../model/text.js';
import { card, facts, list } from './blocks.js';
import { at, badge, notice } from './marks.js';

function keys(status) {
  if (status.unconfirmedOlderVersions || (!status.requiredCopies && status.unconfirmedChanges)) {
    return badge('bad', `Lost if added after record ${number(status.confirmedSequence)}`);
  }
  return status.waivedVersions
    ? badge('bad', `${count(status.waivedVersions, 'waived version')} lost`)
    : badge('good', 'None lost');
}

const loss = (status) =>
  status.confirmTime
    ? {
        'Keys in use': keys(status),
        'Changes to keys, grants and seals': status.unconfirmedChanges
          ? badge('warn', 'Some lost')
          : badge('good', 'None lost'),
        'Audit records': `${number(status.unconfirmedRecords)} not confirmed`,
      }
    : { 'At risk': 'Everything since the last backup: there is no off-site mark' };

export const offsiteCard = (status) =>
  card(
    'If this site were lost now',
    status.waiverEndTime &&
      notice('bad', 'The off-site policy is waived until ', at(status.waiverEndTime)),
    facts({
      ...loss(status),
      'Off-site policy': status.requiredCopies
        ? `${count(status.requiredCopies, 'confirmation')} required`
        : 'None',
      'Waiting versions': status.requiredCopies && number(status.waitingVersions),
      'Last full backup started': at(status.lastBackupTime) ?? 'None on record',
      'Last drill passed': at(status.lastDrillTime) ?? 'None on record',
    }),
    status.copies.length > 0 &&
      list(status.copies, {
        Copy: (copy) => copy.name,
        'In policy': (copy) => (copy.inPolicy ? 'Yes' : 'No'),
        Confirmed: (copy) => at(copy.confirmTime) ?? 'Never',
        '#Up to record': (copy) => number(copy.confirmedSequence),
      }),
  );
