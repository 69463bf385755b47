// SPDX-License-Identifier: Apache-2.0
// The public key of a key pair. Reading it is an audited use of the key, so it waits for a click.

import { h } from '/lib/preact.js';
import { useState } from '/lib/hooks.js';
import { get } from '../model/api.js';
import { hexOf, sha256 } from '../model/chain.js';
import { command } from '../model/command.js';
import { brief, pathOf } from '../model/names.js';
import { algorithm } from '../model/text.js';
import { card, commandLine, facts, save } from '../parts/blocks.js';
import { filters } from '../parts/form.js';
import { shown, useAnswer } from '../parts/reading.js';
import { tags } from '../parts/tags.js';

const { button, code, div, pre } = tags;

/** @param {{algorithm: string}} key */
export const isKeyPair = (key) => !/^(AES|X?CHACHA|HMAC|SECRET)/.test(algorithm(key.algorithm));

function Pem({ name }) {
  const answer = useAnswer(async (signal) => {
    const { publicKey } = await get(`${pathOf(name)}:publicKey`, {}, signal);
    const lines = publicKey.match(/.{1,64}/g).join('\n');
    const pem = `-----BEGIN PUBLIC KEY-----\n${lines}\n-----END PUBLIC KEY-----\n`;
    return { pem, digest: await sha256(hexOf(publicKey)) };
  }, [name]);
  const file = `${brief(name).replaceAll('/', '-')}.pem`;
  return shown(answer, ({ pem, digest }) => [
    pre({ tabIndex: 0 }, code(pem)),
    facts({ 'SHA-256 (DER)': code(digest) }),
    div(button({ onClick: () => save(file, new Blob([pem])) }, 'Save PEM')),
    commandLine(command('crypto public-key', [brief(name)], { format: 'pem' })),
  ]);
}

export function PublicKey({ subject: key }) {
  const [chosen, choose] = useState(null);
  const field = { name: 'version', label: 'Version', type: 'number', min: 1, required: true };
  return card(
    'Public key',
    filters([field], chosen ?? { version: String(key.currentVersion) }, 'Show public key', choose),
    chosen && h(Pem, { name: `${key.name}/versions/${chosen.version}` }),
  );
}
