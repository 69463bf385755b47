// SPDX-License-Identifier: Apache-2.0
// The actions on a proposal: approve it, withdraw it, carry it out.

import { post } from '../model/api.js';
import { command } from '../model/command.js';
import { brief, keyOf, pathOf } from '../model/names.js';
import { onProposal } from '../model/permissions.js';
import { algorithm, span, words } from '../model/text.js';
import { facts } from '../parts/blocks.js';
import { at } from '../parts/marks.js';
import { revokeGrant } from './grants.js';
import { breaking } from './key-states.js';
import { updateRoleAsProposed } from './roles.js';
import { REASON, withReason } from './simple.js';

const policyFacts = (policy) => ({
  Algorithms: policy.algorithms.map(algorithm).join(', ') || 'The usual ones',
  'Least strength': `${policy.minimumStrengthBits || 128} bits`,
  'Approvals needed':
    policy.requiredApprovals.map((each) => `${words(each.operation)}: ${each.count}`).join(', ') ||
    'One for each operation',
  'Proposals live': span(policy.proposalLifetime ?? '86400s'),
  'Longest lease': span(policy.maxLease ?? '300s'),
  'Most keys': policy.maxKeys,
});

/** All that a proposal says: what is approved must have been seen. */
const content = ({ action, proposer, reason, expireTime }) =>
  facts({
    Operation: words(action.operation),
    On: brief(action.resource),
    ...(action.policy && policyFacts(action.policy)),
    Digest: action.digest,
    'Proposed by': proposer,
    Because: reason,
    Expires: at(expireTime),
  });

const destroyNow = ({ name, action: { resource } }) => ({
  ...breaking(resource),
  needs: [['destroy-key', keyOf(resource)]],
  label: 'Destroy',
  title: `Destroy ${brief(resource)} at once`,
  text: 'This cannot be undone. Nothing that the key protected can be read again.',
  done: `${brief(resource)} is destroyed.`,
  fields: [REASON],
  command: ({ reason }) =>
    command('key destroy', [brief(resource)], { now: true, proposal: brief(name), reason }),
  send: ({ reason }, requestId) =>
    post(`${pathOf(resource)}:destroy`, { proposal: name, reason, requestId }),
});

const setPolicy = ({ name, action: { resource, policy } }) => ({
  needs: [['set-namespace-policy', `${resource}/keys/*`]],
  label: 'Set policy',
  title: `Set the policy of ${brief(resource)}`,
  text: 'It replaces the whole policy in force.',
  done: `${brief(resource)} has the new policy.`,
  confirm: brief(resource),
  fields: [REASON],
  impact: () => facts(policyFacts(policy)),
  command: ({ reason }) =>
    command('namespace policy set', [brief(resource)], { proposal: brief(name), reason }),
  send: ({ reason }, requestId) =>
    post(`${pathOf(resource)}:setPolicy`, { policy, proposal: name, reason, requestId }),
});

/** Nothing for the operations of the archive: they need files, and so the command line. */
export function carryOut(proposal) {
  const actions = {
    GUARDED_OPERATION_DESTROY_KEY: destroyNow,
    GUARDED_OPERATION_SET_NAMESPACE_POLICY: setPolicy,
    GUARDED_OPERATION_UPDATE_ROLE: updateRoleAsProposed,
    GUARDED_OPERATION_REVOKE_GRANT: ({ name, action }) => revokeGrant(action.resource, name),
  };
  return proposal.action.digest ? undefined : actions[proposal.action.operation]?.(proposal);
}

export const approve = (proposal) => ({
  ...withReason(proposal.name, 'proposal approve', 'approve'),
  needs: [onProposal('approve-proposal', proposal)],
  label: 'Approve',
  title: `Approve ${brief(proposal.name)}`,
  text: 'Your approval lets the proposer do exactly this, once.',
  done: `You approved ${brief(proposal.name)}.`,
  confirm: brief(proposal.name),
  impact: () => [content(proposal), !proposal.action.policy && carryOut(proposal)?.impact({})],
});

export const withdraw = (proposal, me) => ({
  ...withReason(proposal.name, 'proposal withdraw', 'withdraw'),
  needs: [onProposal(proposal.proposer === me ? 'create-proposal' : 'approve-proposal', proposal)],
  label: 'Withdraw',
  title: `Withdraw ${brief(proposal.name)}`,
  text: 'The proposal ends without effect, and its approvals are lost.',
  done: `${brief(proposal.name)} is withdrawn.`,
  destructive: true,
  confirm: brief(proposal.name),
  impact: () => content(proposal),
});
