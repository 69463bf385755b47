// SPDX-License-Identifier: Apache-2.0
// The past of a key: what happened to it, newest first.

import { h } from '/lib/preact.js';
import { useState } from '/lib/hooks.js';
import { get, itemsOf } from '../model/api.js';
import { command } from '../model/command.js';
import { brief, pathOf } from '../model/names.js';
import { words } from '../model/text.js';
import { card, commandLine, facts, list } from '../parts/blocks.js';
import { at, chips, keyState, muted, principal, record, versionState } from '../parts/marks.js';
import { shown, useAnswer, useScan } from '../parts/reading.js';
import { tags } from '../parts/tags.js';

const { bdi, details, div, summary } = tags;

const EVENTS_AT_ONCE = 10;

function then({ key, version, grants, grantsTruncated }, time) {
  const names = grants.map((grant) => brief(grant.name));
  return facts({
    'State then': keyState(key, version, time),
    'Current version': [key.currentVersion, ' ', versionState(key, version, time)],
    Owner: key.owner && bdi(key.owner),
    'Grants then': [chips(names), grantsTruncated && muted(' and more')],
  });
}

function StateAfter({ name, event: { sequence, time, details: given } }) {
  const answer = useAnswer(
    (signal) => get(`${pathOf(name)}:at`, { 'at.sequence': sequence }, signal),
    [name, sequence],
  );
  return div(
    { class: 'stack' },
    given.length > 0 && chips(given.map((detail) => `${detail.name}=${detail.value}`)),
    shown(answer, (past) => then(past, Date.parse(time))),
    commandLine(command('key get', [brief(name)], { at: `record:${sequence}` })),
  );
}

/** The state is read only when the event is opened. */
function KeyEvent({ name, event }) {
  const [open, setOpen] = useState(false);
  return details(
    { onToggle: ({ target }) => setOpen(target.open) },
    summary(words(event.type), event.version > 0 && muted(` v${event.version}`)),
    open && h(StateAfter, { name, event }),
  );
}

export function KeyPast({ name }) {
  const scan = useScan((signal) => itemsOf(`${pathOf(name)}/events`, {}, 'events', signal), [name]);
  const columns = {
    When: (event) => at(event.time),
    What: (event) => h(KeyEvent, { name, event }),
    By: (event) => event.principal && principal(event.principal),
    '#Record': (event) => record(event.sequence),
  };
  const view = (events) =>
    list(events.map((event, id) => ({ ...event, id })).reverse(), columns, '', EVENTS_AT_ONCE);
  return card('History', shown(scan, view), commandLine(command('key history', [brief(name)])));
}
