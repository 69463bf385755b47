// SPDX-License-Identifier: Apache-2.0
// Audit records as files.

const COLUMNS = [
  'sequence', 'time', 'principal', 'source', 'operation', 'resource', 'version', 'decision',
  'reason', 'requestId', 'details',
];

function cell(value) {
  const text = Array.isArray(value)
    ? value.map((detail) => `${detail.name}=${detail.value}`).join('; ')
    : String(value);
  // A spreadsheet would take such a text for a formula.
  return `"${text.replace(/^[=+\-@\t\r]/, "'$&").replaceAll('"', '""')}"`;
}

/** For each format: how its file begins, and the line of a record. */
export const FORMATS = {
  csv: {
    start: `${COLUMNS.join(',')}\r\n`,
    line: (record) => `${COLUMNS.map((name) => cell(record[name])).join(',')}\r\n`,
  },
  ndjson: { start: '', line: (record) => `${JSON.stringify(record)}\n` },
};
