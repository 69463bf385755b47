// SPDX-License-Identifier: Apache-2.0
// Grants as a table, wherever they are shown.

import { brief } from '../model/names.js';
import { moment, number, permissionNames } from '../model/text.js';
import { list } from './blocks.js';
import { badge, chips, muted, principal, resource } from './marks.js';
import { tags } from './tags.js';

const { details, div, span, summary } = tags;

const PERMISSIONS_AT_ONCE = 6;

export function permissionChips({ role, permissions }) {
  const names = permissionNames(permissions);
  return role || names.length > PERMISSIONS_AT_ONCE
    ? details(summary(role ? `Role ${brief(role)}` : `${names.length} permissions`), chips(names))
    : chips(names);
}

export const scope = (grant) => (grant.resource === '*' ? 'Everything' : resource(grant.resource));

function conditions({ expireTime, hours, networks, associatedData, usesPerDay }) {
  return [
    expireTime && `until ${moment(expireTime)}`,
    ...hours,
    networks.length && `from ${networks.join(', ')}`,
    associatedData.length && `associated data ${associatedData.join(', ')}`,
    usesPerDay && `${number(usesPerDay)} a day at most`,
  ].filter(Boolean).map((each) => div(each));
}

/** Never green: a condition or a deny may stand in the way. */
function effectOf({ effect, conditions: given }) {
  if (Date.parse(given?.expireTime) <= Date.now()) {
    return badge('warn', 'Expired');
  }
  return effect === 'EFFECT_DENY' ? badge('bad', 'Denies') : badge('plain', 'Allows');
}

/** `actions` makes the buttons of a grant, if there are to be any. */
export function grantList(grants, empty, actions) {
  const columns = {
    Grant: (grant) => [
      span({ class: 'name' }, brief(grant.name)),
      grant.managedBy && div(muted(`managed by ${grant.managedBy}`)),
    ],
    Effect: effectOf,
    Principal: (grant) => principal(grant.principal),
    Keys: scope,
    Permissions: permissionChips,
  };
  if (grants.some((grant) => grant.conditions)) {
    columns.Conditions = (grant) => grant.conditions && div(conditions(grant.conditions));
  }
  return list(grants, actions ? { ...columns, Actions: actions } : columns, empty);
}
