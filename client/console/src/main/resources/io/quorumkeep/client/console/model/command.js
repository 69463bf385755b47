// SPDX-License-Identifier: Apache-2.0
// The command that does what a page does, ready to be pasted into a shell.

const quoted = (word) =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

function flag(name, value) {
  if (Array.isArray(value)) {
    return value.flatMap((each) => flag(name, each.replaceAll(',', '\\,')));
  }
  if (value === true) {
    return [name];
  }
  if (value === false || value === undefined || value === '') {
    return [];
  }
  const text = value === EMPTY ? '' : String(value);
  return [name + (text.startsWith('-') ? '=' : ' ') + quoted(text)];
}

/** The value of a flag that is to be there with an empty text. */
export const EMPTY = Symbol('empty');

/**
 * `verb` is such as "key rotate". Of `flags`, those without a value are left out, and those with
 * a list are repeated.
 */
export function command(verb, subjects = [], flags = {}) {
  const named = Object.entries(flags).flatMap(([name, value]) => flag(`--${name}`, value));
  return ['quorumkeep', verb, ...subjects.map(quoted), ...named].join(' ');
}
