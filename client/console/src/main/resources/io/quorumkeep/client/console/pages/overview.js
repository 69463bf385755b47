// SPDX-License-Identifier: Apache-2.0
// Overview: is all well, and what is next?

import { h } from '/lib/preact.js';
import { useState } from '/lib/hooks.js';
import { get } from '../model/api.js';
import { command } from '../model/command.js';
import { dueKeys, inDays } from '../model/keys.js';
import { count, moment, number } from '../model/text.js';
import { card, commandLine, heading, list } from '../parts/blocks.js';
import { badge, due, footnote, notice, resource, state } from '../parts/marks.js';
import { offsiteCard } from '../parts/offsite.js';
import { nothing, restricted, shown, useScan } from '../parts/reading.js';
import { restoreNotice } from '../parts/restores.js';
import { tags } from '../parts/tags.js';
import { AttentionCard } from './attention-card.js';
import { CHECK_SINCE, ProductionCard } from './production-card.js';
import { TrailCard } from './trail-card.js';

const { div, p, section, strong } = tags;

const DUE_DAYS = 30;
const LOOK_MS = 60_000;

/** Members ask each other for the time once a second. */
const SILENCE_MS = 10_000;

/** Asks once a minute, while the tab is in sight. */
function useWatched(path) {
  return useScan(async function* (signal) {
    for (;;) {
      yield { ...(await get(path, {}, signal)), readAt: Date.now() };
      do {
        await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
      } while (document.hidden && !signal.aborted);
    }
  }, [], Infinity);
}

function tile(title, answer, view) {
  const [value, note] = answer.error
    ? [badge('quiet', 'Not known'), answer.error.reason || 'No answer']
    : answer.value ? view(answer.value) : ['…', 'Reading'];
  return section({ class: 'tile', 'aria-label': title }, p(title), strong(value), p(note));
}

const fenced = (status) => status?.members.filter((each) => each.fault) ?? [];

/** The members of which the node that answers has not heard lately. */
const silent = ({ node, members: all, readAt }) =>
  all.filter((each) => each.node !== node && (each.fault || !(readAt - Date.parse(each.lastHeardTime) < SILENCE_MS)));

function serving(status, held) {
  const leader = status.leader ? `${status.leader} leads` : 'There is no leader';
  if (held || status.problems.length) {
    return [badge('bad', held ? 'Held' : 'Not serving'), leader];
  }
  const missing = silent(status).map((each) => each.node);
  return missing.length
    ? [badge('warn', 'Degraded'), `${leader}; missing: ${missing.join(', ')}`]
    : [badge('good', 'Serving'), leader];
}

/** Membership says nothing of health. That is known only as far as one node sees it. */
function health(member, status) {
  if (member.state !== 'MEMBER_STATE_ACTIVE') {
    return state(member.state);
  }
  if (!status?.members.some((each) => each.node === member.node)) {
    return badge('quiet', 'Not known');
  }
  if (member.node === status.node) {
    return status.problems.length ? badge('bad', 'Not ready') : badge('good', 'Ready');
  }
  if (fenced(status).some((each) => each.node === member.node)) {
    return badge('bad', 'Fenced');
  }
  const missing = silent(status).find((each) => each.node === member.node);
  const since = missing?.lastHeardTime ? ` since ${moment(missing.lastHeardTime)}` : '';
  return missing ? badge('bad', `Missing${since}`) : badge('quiet', 'In contact');
}

const protection = (providers) =>
  providers?.length ? `Root key protected by ${providers.join(', or ')}` : 'The node that answers is not sealed';

function seal({ status: { sealed, threshold, enteredShares } }, refusing, providers) {
  const shares = `${enteredShares.length} of ${count(threshold, 'share')} entered`;
  return sealed
    ? [badge('bad', 'Sealed'), threshold ? shares : 'No key can be used']
    : refusing
      ? [badge('warn', 'Open'), 'But keys cannot be used']
      : [badge('good', 'Open'), protection(providers)];
}

const lag = ({ auditSequence, publishedSequence }) => [
  count(auditSequence - publishedSequence, 'record'),
  'not yet in the topic or file',
];

function members(cluster, status) {
  const role = ({ node, voter }) =>
    node === cluster.leader ? strong('Leader') : voter ? 'Voter' : 'Listener';
  return [
    list(cluster.members, {
      Node: (member) => member.node,
      State: (member) => health(member, status),
      Role: role,
      Address: (member) => member.clientAddress,
      '#Supports level': (member) => member.supportedFeatureLevel,
    }),
    ...fenced(status).map(({ node, fault }) => notice('bad', `${node} is fenced. ${fault}`)),
    cluster.waiting && notice('wait', cluster.waiting),
    status &&
      footnote(
        `As ${status.node} saw it at ${moment(status.readAt)}. Whether a node in contact lags or is`,
        ' sealed is not checked here: the command below asks each node.',
      ),
    footnote(`Cluster ${cluster.clusterId}, at feature level ${cluster.featureLevel}`),
  ];
}

const dueList = ({ keys, count: all }, whole) => [
  list(
    keys,
    { Key: (key) => resource(key.name), Due: due },
    nothing(whole, `No key that you may list is due in the next ${DUE_DAYS} days.`),
  ),
  all > keys.length && footnote(`${number(all - keys.length)} more: filter by due date in Keys.`),
];

export function Overview() {
  const node = useWatched('/v1/cluster/node');
  const sealStatus = useWatched('/v1/cluster/seal');
  const cluster = useWatched('/v1/cluster');
  const [dueBefore] = useState(() => inDays(DUE_DAYS));
  const soon = useScan((signal) => dueKeys(dueBefore, signal), [], 60);
  const dueCount = ({ count: keys }) => [
    `${soon.busy || soon.more ? 'At least ' : ''}${count(keys, 'key')}`,
    `within ${DUE_DAYS} days`,
  ];
  const status = node.error ? undefined : node.value;
  const restores = cluster.value?.restores ?? [];
  const held = restores.some((restore) => restore.held);
  return [
    heading('Overview', 'Cluster health and upcoming events.'),
    restores.map(restoreNotice),
    node.value?.problems.map((problem) => notice('bad', problem)),
    sealStatus.value?.status.sealed && notice('bad', 'Sealed: ', sealStatus.value.status.reason),
    div(
      { class: 'tiles' },
      tile('Cluster', node, (answer) => serving(answer, held)),
      tile('Seal', sealStatus, (answer) =>
        seal(answer, held || status?.problems.length > 0, cluster.value?.nodeHealth?.rootKeyProviders)),
      tile('Audit lag', cluster, lag),
      tile('Due', soon, dueCount),
    ),
    h(AttentionCard),
    cluster.value?.featureLevel >= CHECK_SINCE && h(ProductionCard),
    div(
      { class: 'halves' },
      restricted('Audit trail', ['read-audit', '*'], h(TrailCard, { restores })),
      card('Due soon', shown(soon, dueList)),
    ),
    card(
      'Members',
      shown({ ...cluster, busy: false }, (answer) => members(answer, status)),
      commandLine(command('cluster status')),
    ),
    !cluster.error && cluster.value?.offsite && offsiteCard(cluster.value.offsite),
  ];
}
