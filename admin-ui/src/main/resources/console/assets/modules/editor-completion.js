// Completion of property names and values, and the description of a property under the pointer.
import { autocompletion, hoverTooltip, indentUnit, pickedCompletion, startCompletion } from './codemirror.js';
import { DOCUMENT_START, OPENS, blockEnd, entryOf, lastLine, nameOf, placeAt, relaxed, unquoted } from './editor-outline.js';
import { describe, shortType } from './editor-properties.js';

/** @import { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete' */
/** @import { ChangeSpec, EditorState, Extension, Text } from '@codemirror/state' */
/** @import { EditorView } from '@codemirror/view' */
/** @import { Place } from './editor-outline.js' */
/** @import { Candidate, Properties } from './editor-properties.js' */

/** @typedef {{ changes: ChangeSpec, end: number }} Edit the cursor goes behind what is inserted at end */

/**
 * @param {string} format
 * @param {Properties} properties
 * @returns {Extension}
 */
export function completion(format, properties) {
  /**
   * @param {CompletionContext} context
   * @returns {CompletionResult | null}
   */
  const source = context => {
    const place = placeAt(context.state.doc, format, context.pos);
    const found = place && (values(context, place, format, properties) ?? names(context, place, format, properties));
    // CodeMirror's own filter would sort thousands of names at every key.
    return found?.options.length ? { ...found, filter: false, update: (_result, _from, _to, next) => source(next) } : null;
  };
  return [
    // The list turns pages: one that scrolls would have to take the focus to be accessible.
    autocompletion({
      override: [source], activateOnTypingDelay: 0, maxRenderedOptions: 10, icons: false, optionClass: ({ type }) => type ?? '',
    }),
    hoverTooltip((view, position) => {
      const place = placeAt(view.state.doc, format, position);
      if (!place) return null;
      const pos = place.line.from + place.column;
      const end = pos + place.key.length;
      const property = position >= pos && position <= end && properties.find(nameOf(place));
      return property ? { pos, end, create: () => ({ dom: describe(property) }) } : null;
    }, { hideOnChange: true }),
  ];
}

/**
 * @param {CompletionContext} context
 * @param {Place} place
 * @param {string} format
 * @param {Properties} properties
 * @returns {CompletionResult | null}
 */
function values({ pos, explicit }, place, format, properties) {
  const element = place.listed && place.valueAt < 0;
  const start = element ? place.column : place.valueAt;
  const column = pos - place.line.from;
  if (start < 0 || column < start) return null;
  const name = element ? place.parents.join('.') : nameOf(place);
  const property = properties.find(name);
  const before = place.line.text.slice(start, column);
  if (!property?.values || before.length > 500 || /[#$]/.test(before)) return null;
  if (property.map && relaxed(property.name) === relaxed(name)) return null;
  const typed = /[^\s,[\]"']*$/.exec(before)?.[0] ?? '';
  const wanted = relaxed(typed);
  // Enter after a finished value starts a new line.
  if (!explicit && (!wanted || property.values.some(value => relaxed(value) === wanted))) return null;
  const earlier = before.slice(0, before.length - typed.length);
  // Quotes go only around a whole value or element, not into a string that has begun.
  const whole = /^(?:\[[^"']*)?$/.test(earlier.replace(/"[^"]*"|'[^']*'/g, '_'));
  return {
    from: pos - typed.length,
    to: pos + (/^[\w./+*-]*/.exec(place.line.text.slice(column))?.[0].length ?? 0),
    options: property.values.filter(value => relaxed(value).startsWith(wanted)).map(label => {
      const plain = /^(?:true|false|-?\d+(?:\.\d+)?)$/.test(label);
      // YAML would read off as false, and * as an alias.
      const special = format === 'YAML' && /^(?:on|off|yes|no|null)$|^[^\w/]|: | #/i.test(label);
      return { label, apply: whole && !plain && (special || ['JSON', 'TOML'].includes(format)) ? JSON.stringify(label) : label };
    }),
  };
}

/**
 * @param {CompletionContext} context
 * @param {Place} place
 * @param {string} format
 * @param {Properties} properties
 * @returns {CompletionResult | null}
 */
function names({ state, pos, explicit }, place, format, properties) {
  const start = place.line.from + place.column;
  if (pos < start || pos > start + place.key.length) return null;
  const kept = indexedPrefix(place, pos);
  const from = start + kept.length;
  const typed = unquoted(state.sliceDoc(from, pos));
  if ((!typed && !explicit) || typed.includes('[')) return null;
  const parent = [...place.parents, kept.slice(0, -1)].filter(Boolean).join('.');
  // A dotted key is no path in JSON, and the key of a YAML mapping must leave the rest of the name to its children.
  const levels = format === 'JSON' ? 1 : format === 'YAML' && hasKeys(state.doc, place) ? place.key.split('.').length : Infinity;
  const depth = parent ? relaxed(parent).split('.').length : 0;
  /** @type {Map<string, Completion>} */
  const options = new Map();
  for (const candidate of properties.search(parent, typed)) {
    const below = candidate.segments.slice(depth);
    const segments = below.slice(0, levels);
    const label = segments.join('.');
    const whole = segments.length === below.length;
    if (!label || options.has(label) || (!whole && !relaxed(label).includes(relaxed(typed)))) continue;
    const { property } = candidate;
    options.set(label, {
      label,
      ...whole && { detail: shortType(property), info: () => describe(property), type: property.deprecation && 'deprecated' },
      apply: (view, option) => insertName(view, option, format, segments, whole ? candidate : { ...candidate, open: true }),
    });
  }
  return { from, options: [...options.values()] };
}

/**
 * Returns the key up to the last list index before the cursor, such as "routes[0].". Known names have no indexes.
 *
 * @param {Place} place
 * @param {number} cursor
 */
const indexedPrefix = ({ key, line, column }, cursor) => /^\w.*\]\./.exec(key.slice(0, cursor - line.from - column))?.[0] ?? '';

/**
 * @param {Text} doc
 * @param {Place} place
 */
function hasKeys(doc, { line, column, valueAt, value }) {
  const next = valueAt >= 0 && OPENS.test(value) && firstEntry(doc, line.number + 1, doc.lines);
  return !!next && next.column > column && next.valueAt >= 0 && !next.listed;
}

/**
 * @param {EditorView} view
 * @param {Completion} option
 * @param {string} format
 * @param {string[]} segments the name below the parents of the cursor's line
 * @param {Candidate} candidate
 */
function insertName(view, option, format, segments, { open, property }) {
  const { state } = view;
  const cursor = state.selection.main.head;
  const place = placeAt(state.doc, format, cursor);
  if (!place) return;
  const start = place.line.from + place.column;
  const from = start + indexedPrefix(place, cursor).length;
  const written = /^["']/.test(place.key) ? '' : place.key.slice(from - start);
  // What follows the name stays: the key of a map, or an index.
  const mapKey = open ? written.split('.').slice(segments.length).map(segment => `.${segment}`).join('') : '';
  const kept = /\[.*/.exec(written)?.[0] ?? mapKey;
  const to = start + place.key.length - kept.length;
  const name = format === 'JSON' ? JSON.stringify(segments[0]) : segments.join('.');
  const renames = place.valueAt >= 0 || kept !== '' || !/^\s*(?:[#,]|$)/.test(place.value);
  const separator = format === 'JSON' ? ': ' : open ? '.' : { YAML: ': ', TOML: ' = ' }[format] ?? '=';
  const edit = format === 'YAML' && place.valueAt < 0 && !kept && from === start && !place.value.trim()
    ? nest(state, place, segments, open)
    : { changes: { from, to, insert: renames ? name : name + separator }, end: to };
  const changes = state.changes(edit.changes);
  view.dispatch({
    changes, selection: { anchor: changes.mapPos(edit.end, 1) }, scrollIntoView: true, userEvent: 'input.complete',
    annotations: pickedCompletion.of(option),
  });
  if (!renames && (open ? property.keys : property.values)) startCompletion(view);
}

/**
 * Writes a name as nested YAML. Where the document has its first keys already, the rest goes below them, since a second
 * key of the same name would be an error.
 *
 * @param {EditorState} state
 * @param {Place} place
 * @param {string[]} segments
 * @param {boolean} open
 * @returns {Edit}
 */
function nest(state, place, segments, open) {
  const { doc } = state;
  const { line } = place;
  const unit = state.facet(indentUnit).length;
  let { column } = place;
  let rest = segments;
  let [first, last] = siblings(doc, place);
  let merged = false;
  const removal = { from: Math.max(line.from - 1, 0), to: line.from > 0 ? line.to : Math.min(line.to + 1, doc.length) };
  for (let number = first; number <= last; number++) {
    const other = doc.line(number);
    const entry = other.text.search(/\S/) <= column ? entryOf('YAML', other.text) : null;
    if (!entry || entry.valueAt < 0 || entry.column !== column) continue;
    const key = relaxed(unquoted(entry.key));
    const used = key.split('.').length;
    if (key !== relaxed(rest.slice(0, used).join('.'))) continue;
    if (used >= rest.length && !open) return { changes: removal, end: other.to };
    if (!/^(?:&\S*\s*)?(?:#.*)?$/.test(entry.value)) {
      if (used >= rest.length) return { changes: removal, end: other.to };
      rest = [rest.join('.')];
      break;
    }
    [merged, rest, first] = [true, rest.slice(used), number + 1];
    last = entry.listed ? lastLine(doc, number, (_, indent) => indent > entry.column) : blockEnd(doc, 'YAML', other);
    column = firstEntry(doc, first, last)?.column ?? column + unit;
    if (rest.length === 0) break;
  }
  const lines = rest.map((segment, depth) => `${' '.repeat(column + depth * unit)}${segment}:`);
  const text = open ? [...lines, ' '.repeat(column + rest.length * unit)].join('\n') : `${lines.join('\n')} `;
  if (!merged) return { changes: { from: line.from + column, to: line.to, insert: text.slice(column) }, end: line.to };
  const end = doc.line(last).to;
  // One change if the two touch, so that the cursor's place is clear.
  return end === removal.from
    ? { changes: { ...removal, insert: `\n${text}` }, end: line.to }
    : { changes: [removal, { from: end, insert: `\n${text}` }], end };
}

/**
 * Returns the first and the last line of the mapping that the place is in.
 *
 * @param {Text} doc
 * @param {Place} place
 */
function siblings(doc, { line, column, listed }) {
  if (listed) return [line.number, line.number];
  /** @type {(text: string, indent: number) => boolean} */
  const belongs = (text, indent) => indent >= column && !DOCUMENT_START.test(text);
  let first = line.number;
  while (first > 1) {
    const { text } = doc.line(--first);
    const indent = text.search(/\S/);
    if (indent >= 0 && text[indent] !== '#' && !belongs(text, indent)) break;
  }
  return [first, lastLine(doc, line.number, belongs)];
}

/**
 * @param {Text} doc
 * @param {number} first
 * @param {number} last
 */
function firstEntry(doc, first, last) {
  for (let number = first; number <= last; number++) {
    const entry = entryOf('YAML', doc.line(number).text);
    if (entry?.key) return entry;
  }
  return null;
}
