// Finds the property at a position from its line and the indentation above it, so it also works on unfinished text.
import { continues } from './syntax.js';

/** @import { Line, Text } from '@codemirror/state' */

/**
 * A line that has a key, or is getting one. Positions count from the start of the line.
 *
 * @typedef {object} Entry
 * @property {number} column where the key starts
 * @property {string} key as written, with its quotes
 * @property {number} valueAt where the value starts; -1 if no separator follows the key yet
 * @property {string} value the rest of the line
 * @property {boolean} listed whether the line starts an element of a YAML list
 */

/** @typedef {Entry & { line: Line, parents: string[] }} Place */

const MAX_KEY_LINE = 1000;

/**
 * The groups are the indentation, the key and the separator.
 *
 * @type {Record<string, RegExp | undefined>}
 */
const ENTRY = {
  YAML: /^(\s*(?:- +)*)(?![\s#]|---|- )("[^"]*"|'[^']*'|\w[^:#]*?(?= *:(?:\s|$))|(?:[^\s:]|:(?=\S))*)( *:(?:\s+|$))?/,
  PROPERTIES: /^(\s*)(?![\s#!])((?:[^\s=:\\]|\\.)*)(\s*[=:]\s*|\s+)?/,
  TOML: /^(\s*)(?![\s#[])((?:[\w.-]|"[^"]*")*)(\s*=\s*)?/,
  JSON: /^(\s*)(?![\s{}[\]])("[^"]*"?|[\w-]*)(\s*:\s*)?/,
};

/** A value that is followed by nested lines: nothing but an anchor, a tag, a bracket or a comment. */
export const OPENS = /^(?:[&!]\S*\s*)*[{[\s]*(?:#.*)?$/;
export const TOML_TABLE = /^\s*\[\[?([\w"'. -]+)\]\]?\s*(?:#|$)/;
export const DOCUMENT_START = /^---(?:\s|$)/;

/**
 * @param {string} format
 * @param {string} text
 * @returns {Entry | null}
 */
export function entryOf(format, text) {
  const match = ENTRY[format]?.exec(text.slice(0, MAX_KEY_LINE));
  if (!match) return null;
  const [all, indentation, key, separator] = match;
  return {
    column: indentation.length, key, valueAt: separator ? all.length : -1, value: text.slice(all.length),
    listed: indentation.includes('-'),
  };
}

/** @param {string} key */
export const unquoted = key => key.replace(/["']/g, '');

/**
 * The form in which Spring compares names.
 *
 * @param {string} name
 */
export const relaxed = name => name.toLowerCase().replace(/\[\d+\]|[-_\]]/g, '').replace(/\.?\[/g, '.');

/**
 * Returns null in a comment, in a text of several lines, and in formats without properties.
 *
 * @param {Text} doc
 * @param {string} format
 * @param {number} position
 * @returns {Place | null}
 */
export function placeAt(doc, format, position) {
  const line = doc.lineAt(position);
  const entry = entryOf(format, line.text);
  const parents = entry && parentsOf(doc, format, line.number, entry.column);
  return entry && parents && { ...entry, line, parents };
}

/** @param {Place} place */
export const nameOf = place => [...place.parents, unquoted(place.key)].join('.');

/**
 * @param {Text} doc
 * @param {string} format
 * @param {number} number
 * @param {number} column
 * @returns {string[] | null}
 */
function parentsOf(doc, format, number, column) {
  if (format === 'PROPERTIES') return number > 1 && continues(doc.line(number - 1).text) ? null : [];
  if (format === 'TOML') return tableOf(doc, number);
  const parents = [];
  let limit = column;
  for (const lines = doc.iterRange(doc.line(number).from, 0); limit > 0 && !lines.next().done;) {
    const text = lines.value;
    if (!lines.lineBreak && text.search(/\S/) < limit) {
      if (DOCUMENT_START.test(text)) break;
      const entry = entryOf(format, text);
      if (!entry || entry.valueAt < 0 || entry.column >= limit) {
        // An element of a JSON list has no key, and the keys of the elements before it are no parents.
        if (format === 'JSON' && text.trim()) limit = Math.min(limit, text.search(/\S/));
      } else if (OPENS.test(entry.value)) {
        parents.unshift(unquoted(entry.key));
        limit = entry.column;
      } else {
        return null;
      }
    }
  }
  return parents;
}

/**
 * Returns the TOML table that a line is in, or null within a multi-line string.
 *
 * @param {Text} doc
 * @param {number} number
 */
function tableOf(doc, number) {
  let table;
  let quotes = 0;
  for (const lines = doc.iterRange(doc.line(number).from, 0); !table && !lines.next().done;) {
    table = TOML_TABLE.exec(lines.value);
    quotes += lines.value.match(/"{3}|'{3}/g)?.length ?? 0;
  }
  if (quotes % 2 === 1) return null;
  return table ? [unquoted(table[1].trim())] : [];
}

/**
 * Returns the number of the last line that is nested in this one, or its own.
 *
 * @param {Text} doc
 * @param {string} format
 * @param {Line} line
 */
export function blockEnd(doc, format, line) {
  const indent = line.text.search(/\S/);
  const entry = format === 'YAML' ? entryOf(format, line.text) : null;
  // YAML lets the elements of a list start in the column of their key.
  const list = entry && !entry.listed && entry.valueAt >= 0 && OPENS.test(entry.value);
  return lastLine(doc, line.number, (text, at) => at > indent || (!!list && at === indent && text.startsWith('- ', at)));
}

/**
 * Returns the number of the last line of the run after this one that passes the test. Blank lines and comments do not end it.
 *
 * @param {Text} doc
 * @param {number} number
 * @param {(text: string, indent: number) => boolean} belongs
 */
export function lastLine(doc, number, belongs) {
  let last = number;
  let current = number;
  for (const text of number < doc.lines ? doc.iterLines(number + 1) : []) {
    current++;
    const indent = text.search(/\S/);
    if (indent < 0) continue;
    if (belongs(text, indent)) last = current;
    else if (text[indent] !== '#') break;
  }
  return last;
}
