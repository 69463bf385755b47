// SPDX-License-Identifier: Apache-2.0
// Approvals: what waits for me, and for others.

import { h } from '/lib/preact.js';
import { useState } from '/lib/hooks.js';
import { approve, carryOut, withdraw } from '../actions/approvals.js';
import { itemsOf } from '../model/api.js';
import { command } from '../model/command.js';
import { brief } from '../model/names.js';
import { awaitsApprovalBy } from '../model/permissions.js';
import { words } from '../model/text.js';
import { card, commandLine, heading, list, offer } from '../parts/blocks.js';
import { ago, muted, principal, resource, state } from '../parts/marks.js';
import { nothing, restricted, shown, useScan } from '../parts/reading.js';
import { useSession } from '../parts/session.js';
import { tags } from '../parts/tags.js';
import { Policies } from './policies.js';

const { bdi, button, div, strong } = tags;

const COLUMNS = {
  Proposal: ({ name, reason }) => [div(strong(brief(name))), muted(bdi(reason))],
  What: ({ action }) => [div(words(action.operation)), resource(action.resource)],
  By: (proposal) => principal(proposal.proposer),
  Approvals: ({ approvals, requiredApprovals }) => [
    `${approvals.length} of ${requiredApprovals}`,
    approvals.map((approval) => div(principal(approval.principal))),
  ],
};

const useProposals = (wanted) =>
  useScan((signal) => itemsOf('/v1/proposals', { state: wanted }, 'proposals', signal), []);

/** A card of the proposals of a scan that `belongs` takes, each with its main action. */
function open(title, scan, me, { belongs, main, empty }) {
  const columns = {
    ...COLUMNS,
    Expires: (proposal) => ago(proposal.expireTime),
    Actions: (proposal) => [offer(withdraw(proposal, me), 'link'), main?.(proposal)],
  };
  const view = (all, whole) => list(all.filter(belongs), columns, nothing(whole, empty));
  return card(title, shown(scan, view));
}

function Closed() {
  const view = (all, whole) =>
    list(
      all.filter((proposal) => !/PENDING|APPROVED/.test(proposal.state)),
      {
        ...COLUMNS,
        State: (proposal) => state(proposal.state),
        Closed: (proposal) => ago(proposal.closeTime ?? proposal.expireTime),
      },
      nothing(whole, 'No proposal is closed.'),
    );
  return shown(useProposals(''), view);
}

export function Approvals() {
  const session = useSession();
  const me = session.principal;
  const [closed, setClosed] = useState(false);
  const pending = useProposals('PROPOSAL_STATE_PENDING');
  const approved = useProposals('PROPOSAL_STATE_APPROVED');
  const forMe = awaitsApprovalBy(session);
  function finish(proposal) {
    const action = carryOut(proposal);
    return proposal.proposer === me && (action ? offer(action) : muted('Use the command line'));
  }
  const toggle = { 'aria-expanded': closed, onClick: () => setClosed(!closed) };
  return [
    heading('Approvals', 'Some operations need more than one person.'),
    open('Waits for you', pending, me, {
      belongs: forMe,
      main: (proposal) => offer(approve(proposal), 'primary'),
      empty: 'Nothing is awaiting your approval.',
    }),
    open('Approved', approved, me, {
      belongs: () => true,
      main: finish,
      empty: 'Nothing is ready to be carried out by its proposer.',
    }),
    open('Waits for others', pending, me, {
      belongs: (proposal) => !forMe(proposal),
      empty: 'Nothing is waiting for others.',
    }),
    card(['Closed', button(toggle, closed ? 'Hide' : 'Show')], closed && h(Closed)),
    commandLine(command('proposal list')),
    restricted('Namespace policies', ['get-namespace-policy', '*'], h(Policies)),
  ];
}
