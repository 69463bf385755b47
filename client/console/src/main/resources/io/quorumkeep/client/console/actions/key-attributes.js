// SPDX-License-Identifier: Apache-2.0
// The actions that create a key and edit it.

import { patch, post } from '../model/api.js';
import { EMPTY, command } from '../model/command.js';
import { labelOf } from '../model/keys.js';
import { brief, full, pathOf } from '../model/names.js';
import { constantOf, listOf, timeOfField } from '../model/text.js';
import { PERIOD } from '../parts/form.js';
import { go } from '../parts/route.js';
import { REASON } from './simple.js';

const DAY_SECONDS = 86_400;
const KEY_NAME = '[^\\/]+/[^\\/]+';

const PURPOSES = [
  ['', 'Algorithm default'],
  ['encrypt,decrypt', 'Encrypt and decrypt'],
  ['sign,verify', 'Sign and verify'],
  ['wrap-key,unwrap-key', 'Wrap and unwrap keys'],
  ['mac-generate,mac-verify', 'Generate and verify MACs'],
  ['derive-key', 'Derive keys'],
  ['key-agreement', 'Key agreement or encapsulation'],
];

const labelsOf = (text) =>
  Object.fromEntries(listOf(text, '\n').map(labelOf).map(([name, value = '']) => [name, value]));

const linesOf = (labels) =>
  Object.entries(labels).map(([name, value]) => `${name.replaceAll('=', '\\=')}=${value}`);

const secondsOf = (days) => (days ? `${Math.round(days * DAY_SECONDS)}s` : undefined);

const spanOf = (days) => (days && Number.isInteger(+days) ? `${days}d` : secondsOf(days));

// The types of attributes. `read` makes a field's text of an API value, `write` does the reverse,
// and `flag` makes the value of the flag. `cleared` is the flag's value for an emptied field.
const TEXT = { read: String, write: String, flag: String, cleared: EMPTY };
const LABELS = {
  read: (labels) => linesOf(labels).join('\n'),
  write: labelsOf,
  flag: (text) => linesOf(labelsOf(text)),
};
const BOOLEAN = {
  field: { options: [['false', 'No'], ['true', 'Yes']] },
  read: String,
  write: (text) => text === 'true',
  flag: String,
};
const DAYS = {
  field: { type: 'number', min: 0.00001, step: 'any' },
  read: (duration) => String(parseFloat(duration) / DAY_SECONDS || ''),
  write: secondsOf,
  flag: spanOf,
  cleared: 'none',
};
const LIMIT = {
  field: { type: 'number', min: 1, advanced: true },
  read: (limit) => (limit > 0 ? limit : ''),
  write: (text) => text || undefined,
  flag: String,
  cleared: '0',
};

/** What both actions set: the flag, the path in the API's message, the type and the field. */
const ATTRIBUTES = [
  ['exportable', 'exportable', BOOLEAN,
    { label: 'Exportable', hint: 'Needed only by services that retrieve the material.' }],
  ['deletable', 'deletable', BOOLEAN,
    { label: 'Deletable', hint: 'Whether the key or a version can be destroyed.' }],
  ['protect-for', 'originatorUsagePeriod', DAYS, { label: 'Protects for (days)' }],
  ['process-for', 'recipientUsagePeriod', DAYS, { label: 'Processes for (days)' }],
  ['owner', 'owner', TEXT, { label: 'Owner', maxLength: 256 }],
  ['rotate-every', 'rotationPolicy.period', DAYS, { label: 'Rotate every (days)', placeholder: 'Never' }],
  ['description', 'description', TEXT, { label: 'Description', maxLength: 8192, lines: 2, wide: true }],
  ['label', 'labels', LABELS,
    { label: 'Labels', hint: 'One per line, such as team=pay.', lines: 2, wide: true }],
  ['rotate-after-operations', 'rotationPolicy.maxOperations', LIMIT, { label: 'Rotate after (operations)' }],
  ['rotate-after-bytes', 'rotationPolicy.maxBytes', LIMIT, { label: 'Rotate after (bytes)' }],
  ['max-operations', 'usageBudget.maxOperations', LIMIT, { label: 'Budget per version (operations)' }],
  ['max-bytes', 'usageBudget.maxBytes', LIMIT, { label: 'Budget per version (bytes)' }],
  ['mirrored', 'mirrored', BOOLEAN,
    { label: 'Escrow required', hint: 'Whether each version needs an escrow copy.', advanced: true }],
].map(([name, path, type, field]) => ({
  name,
  path: path.split('.'),
  type,
  field: { name, ...type.field, ...field },
}));

const USAGE_PERIODS = ['originatorUsagePeriod', 'recipientUsagePeriod'];

/** `period` is added to the two fields of the cryptoperiod. */
const attributeFields = (period) =>
  ATTRIBUTES.map(({ path, field }) => (USAGE_PERIODS.includes(path[0]) ? { ...field, ...period } : field));

function messageOf(values) {
  const message = {};
  for (const { name, path: [outer, inner], type } of ATTRIBUTES) {
    const value = type.write(values[name]);
    if (value !== undefined) {
      message[outer] = inner ? { ...message[outer], [inner]: value } : value;
    }
  }
  return message;
}

const creationFields = (algorithms) => [
  { name: 'key', label: 'Name', placeholder: 'pay/card', pattern: KEY_NAME, required: true },
  { name: 'algorithm', label: 'Algorithm', options: algorithms.map((each) => [each, each]) },
  { name: 'usages', label: 'Purpose', hint: 'It cannot be changed later.', options: PURPOSES },
  {
    name: 'periods',
    label: 'Cryptoperiod',
    hint: 'NIST default: encrypt for 2 years, decrypt for 5.',
    options: [['', 'NIST default'], ['custom', 'Custom'], ['none', 'Unlimited']],
  },
  ...attributeFields({ required: true, when: ({ periods }) => periods === 'custom' }),
  {
    name: 'activation',
    label: 'Activation',
    options: [['', 'Immediate'], ['manual', 'Manual'], ['scheduled', 'Scheduled']],
    advanced: true,
  },
  {
    ...PERIOD[0],
    name: 'time',
    label: 'Activate at (UTC)',
    required: true,
    advanced: true,
    when: ({ activation }) => activation === 'scheduled',
  },
  REASON,
];

export const createKey = (namespace, algorithms) => ({
  label: 'Create key',
  title: 'Create a key',
  text: 'The cluster generates the key material. It never reaches this browser.',
  done: 'The key is created.',
  needs: [['create-key']],
  fields: creationFields(algorithms),
  values: { key: namespace && `${namespace}/`, algorithm: 'AES_256' },
  command: (values) =>
    command('key create', [values.key], {
      algorithm: values.algorithm,
      usage: listOf(values.usages),
      ...Object.fromEntries(ATTRIBUTES.map(({ name, type }) => [name, type.flag(values[name])])),
      mirrored: values.mirrored === 'true' && 'true',
      'without-end': values.periods === 'none',
      'pre-active': values.activation === 'manual',
      'activate-at': timeOfField(values.time),
      reason: values.reason,
    }),
  async send(values, requestId) {
    const [parent, keyId] = values.key.split('/');
    const response = await post(`${pathOf(full(parent))}/keys`, {
      ...messageOf(values),
      keyId,
      algorithm: constantOf(values.algorithm, 'KEY_ALGORITHM'),
      usages: listOf(values.usages).map((usage) => constantOf(usage, 'KEY_USAGE')),
      withoutEnd: values.periods === 'none',
      preActive: values.activation === 'manual',
      activationTime: timeOfField(values.time) || undefined,
      reason: values.reason,
      requestId,
    });
    go(`keys/${values.key}`);
    return response;
  },
});

export function editKey(key) {
  const before = Object.fromEntries(
    ATTRIBUTES.map(({ name, path, type }) => [name, type.read(path.reduce((at, step) => at?.[step], key))]),
  );
  const changed = (values) => ATTRIBUTES.filter(({ name }) => values[name] !== before[name]);
  return {
    label: 'Edit',
    submit: 'Save',
    title: `Edit ${brief(key.name)}`,
    text: 'The change is refused if somebody else has changed the key meanwhile.',
    done: `${brief(key.name)} is saved.`,
    needs: [['update-key', key.name]],
    fields: [...attributeFields({ placeholder: 'Unlimited', hint: 'Applies to later versions.' }), REASON],
    values: before,
    warning: ({ exportable }) =>
      exportable !== before.exportable &&
      (key.exportable
        ? 'Services that retrieve or export this key will be refused.'
        : 'The material of every version can then leave the cluster.'),
    command(values) {
      const flags = changed(values).map(({ name, type }) => [name, type.flag(values[name]) || type.cleared]);
      const labels = labelsOf(values.label);
      return command('key update', [brief(key.name)], {
        ...Object.fromEntries(flags),
        'remove-label': Object.keys(key.labels).filter((name) => !Object.hasOwn(labels, name)),
        reason: values.reason,
      });
    },
    async send(values, requestId) {
      if (!changed(values).length) {
        throw new Error('Nothing was changed.');
      }
      // The API changes both periods together.
      const paths = changed(values).flatMap(({ path: [outer] }) =>
        USAGE_PERIODS.includes(outer) ? USAGE_PERIODS : outer,
      );
      return patch(pathOf(key.name), {
        key: { etag: key.etag, ...messageOf(values) },
        updateMask: [...new Set(paths)].sort().join(','),
        reason: values.reason,
        requestId,
      });
    },
  };
}
