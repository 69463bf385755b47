// SPDX-License-Identifier: Apache-2.0
// The result of "quorumkeep cluster check" for the node that answers. The node has the list.

import { get } from '../model/api.js';
import { command } from '../model/command.js';
import { count, moment } from '../model/text.js';
import { card, commandLine } from '../parts/blocks.js';
import { icon } from '../parts/icons.js';
import { badge, footnote, muted } from '../parts/marks.js';
import { shown, useAnswer } from '../parts/reading.js';
import { tags } from '../parts/tags.js';

const { code, details, div, li, span, strong, summary, ul } = tags;

/** The feature level that has the check. */
export const CHECK_SINCE = 16;

const TONES = { GAP: 'warn', ACCEPTED: 'wait', UNKNOWN: 'quiet', OK: 'good' };

const stateOf = (result) => result.state.replace('SAFEGUARD_STATE_', '');

const isGap = (result) => stateOf(result) === 'GAP';

/** The node marks commands and settings with backticks. */
const withCode = (text) => text.split('`').map((part, at) => (at % 2 ? code(part) : part));

function row(result) {
  const { id, finding, consequence, fix, acceptance } = result;
  const tone = TONES[stateOf(result)] ?? 'quiet';
  return li(
    { class: tone },
    icon(tone),
    strong(id),
    span(
      finding,
      isGap(result) && div(muted(consequence, ' ', withCode(fix))),
      acceptance && div(muted(`Accepted until ${moment(acceptance.expireTime)}: ${acceptance.reason}`)),
    ),
  );
}

const rows = (results) => results.length > 0 && ul({ class: 'checks' }, results.map(row));

function content({ node, results }) {
  const others = results.filter((result) => !isGap(result));
  return [
    rows(results.filter(isGap)),
    details(summary(`${others.length} in place, accepted or unknown`), rows(others)),
    footnote(`With the settings of ${node}. The command below asks each node.`),
  ];
}

export function ProductionCard() {
  const answer = useAnswer((signal) => get('/v1/cluster/check', {}, signal), []);
  const results = (!answer.error && answer.value?.results) || [];
  const gaps = results.filter(isGap).length;
  return card(
    [
      'Production check',
      results.length > 0 && (gaps ? badge('warn', count(gaps, 'open gap')) : badge('good', 'No open gaps')),
    ],
    shown(answer, content),
    commandLine(command('cluster check')),
  );
}
