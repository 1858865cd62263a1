// Colours, indentation, folding and comments of the item formats.
import {
  HighlightStyle, StreamLanguage, Tag, closeBrackets, closeBracketsKeymap, foldService, indentService, indentUnit, keymap,
  syntaxHighlighting,
} from './codemirror.js';
import { OPENS, TOML_TABLE, blockEnd, entryOf, lastLine } from './editor-outline.js';
import { KINDS, startState, tokenize } from './syntax.js';

/** @import { Extension, Text } from '@codemirror/state' */
/** @import { State, Token } from './syntax.js' */

/** The names have a prefix because CodeMirror gives some of the plain ones a meaning of its own. */
const TAGS = Object.fromEntries(KINDS.map(kind => [`syntax-${kind}`, Tag.define()]));
const COLOURS = syntaxHighlighting(HighlightStyle.define(Object.entries(TAGS).map(([name, tag]) => ({ tag, class: name }))));

/** @type {Record<string, object | undefined>} */
const COMMENTS = {
  YAML: { line: '#' }, PROPERTIES: { line: '#' }, TOML: { line: '#' }, XML: { block: { open: '<!--', close: '-->' } },
};

/**
 * @param {string} format the name of a ConfigFormat
 * @param {Text} doc the text whose indentation to follow
 * @returns {Extension}
 */
export function language(format, doc) {
  return [
    tokenizer(format), COLOURS, indentUnit.of(unitOf(format, doc)),
    format === 'JSON' ? [closeBrackets(), keymap.of(closeBracketsKeymap)] : [],
    // Only for new lines: the indentation of an existing line can be part of its meaning.
    indentService.of(({ state, simulatedBreak, unit }, position) => (simulatedBreak === null
      ? null : indentAfter(format, state.sliceDoc(state.doc.lineAt(position).from, position), unit))),
    foldService.of(({ doc: text }, from, to) => {
      const line = text.lineAt(from);
      if (!/^\s*[^\s#]/.test(line.text) || format === 'PROPERTIES') return null;
      const last = format === 'TOML' && TOML_TABLE.test(line.text)
        ? lastLine(text, line.number, next => !TOML_TABLE.test(next) && !next.startsWith('#'))
        : blockEnd(text, format, line);
      return last > line.number ? { from: to, to: text.line(last).to } : null;
    }),
  ];
}

/** @param {string} format */
function tokenizer(format) {
  /** @type {Token[]} */
  let tokens = [];
  return StreamLanguage.define({
    startState,
    /** @param {State} state */
    token(stream, state) {
      if (stream.sol()) tokens = tokenize(format, stream.string, state).reverse();
      const next = tokens.at(-1);
      if (next?.from !== stream.pos) {
        stream.pos = next?.from ?? stream.string.length;
        return null;
      }
      tokens.pop();
      stream.pos = next.to;
      return `syntax-${next.kind}`;
    },
    blankLine: state => void tokenize(format, '', state),
    tokenTable: TAGS,
    languageData: COMMENTS[format] && { commentTokens: COMMENTS[format] },
  });
}

/**
 * @param {string} format
 * @param {Text} doc
 */
function unitOf(format, doc) {
  const first = /^( {2,8}|\t)[^\s#]/m.exec(doc.sliceString(0, 10000))?.[1];
  return !first || (first === '\t' && format === 'YAML') ? '  ' : first;
}

/**
 * Returns the column of the line after this text, or null for the same indentation.
 *
 * @param {string} format
 * @param {string} text
 * @param {number} unit
 */
function indentAfter(format, text, unit) {
  if (format === 'YAML') {
    const entry = entryOf(format, text);
    if (!entry || entry.valueAt < 0) return null;
    return entry.column + (OPENS.test(entry.value) || /^[|>][-+\d]*\s*$/.test(entry.value) ? unit : 0);
  }
  const end = text.slice(-500).trimEnd();
  const opens = format === 'XML' ? /<[^/!?<>][^<>]*(?<!\/)>$/.test(end) : ['JSON', 'TOML'].includes(format) && /[{[]$/.test(end);
  return opens ? text.slice(0, text.search(/\S/)).replaceAll('\t', '    ').length + unit : null;
}
