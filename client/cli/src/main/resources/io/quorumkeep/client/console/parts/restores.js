// SPDX-License-Identifier: Apache-2.0
// What a restore or a recovery lost.

import { count, number } from '../model/text.js';
import { at, notice, record } from './marks.js';
import { tags } from './tags.js';

const { strong } = tags;

/** Without a count, nobody could be asked. Even 0 only means that none was found. */
function loss({ lostRecords, replayedRecords }) {
  if (lostRecords === undefined) {
    return 'How many records were lost is not known.';
  }
  return Number(lostRecords) === 0
    ? 'No later record of the former cluster was found.'
    : `At least ${count(lostRecords, 'record')} lost. The restrictions in ` +
        `${number(replayedRecords ?? 0)} of them were repeated.`;
}

export const restoreNotice = (restore) =>
  notice(
    restore.held ? 'bad' : 'warn',
    strong('Restored from an earlier state'),
    ' at ', at(restore.time), ', ', record(restore.sequence), '. ',
    loss(restore),
    restore.held && strong(' Uses of keys are refused until an administrator accepts the loss.'),
  );
