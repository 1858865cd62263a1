// Splits lines of the item formats into tokens to colour. The editor, listings and differences share it.
// It accepts any text: the server decides what is valid.

/** @typedef {'key' | 'string' | 'literal' | 'comment' | 'meta'} Kind */
/** @typedef {{ from: number, to: number, kind: Kind }} Token */

/**
 * What a line leaves open for the next one.
 *
 * @typedef {object} State
 * @property {Rule | null} open the rule of a comment or string that has not ended
 * @property {number} block the column that the lines of a multi-line YAML string exceed, or -1
 * @property {boolean} continued whether a value of a properties file goes on
 */

/**
 * A sticky pattern and the kind of its match. With a third member the token goes on to that text, also across lines.
 *
 * @typedef {[RegExp, Kind | 'scalar' | null, string?]} Rule
 */

/** @type {Kind[]} */
export const KINDS = ['key', 'string', 'literal', 'comment', 'meta'];

/** The rest of a longer line has no colours, which bounds the time that the patterns take. */
const MAX_LINE = 2000;
const LITERAL = /^(?:[-+]?(?:\d[\d_]*(?:\.[\d_]*)?|\.\d+)(?:e[-+]?\d+)?|0x[\da-f_]+|true|false|yes|no|on|off|null|~)\s*$/i;
const PLACEHOLDER = /\$\{[^}]*\}|\{\/?(?:secret|cipher)\}/g;

/** @type {Rule} */
const SPACE = [/\s+/y, null];
/** @type {Rule} */
const QUOTED = [/"(?:[^"\\]|\\.)*"?|'(?:[^']|'')*'?/y, 'string'];
/** @type {Rule} */
const BLOCK_SCALAR = [/[|>][-+\d]*(?=\s*$|\s+#)/y, 'meta'];
/** @type {Rule} */
const OPEN_QUOTE = [/(?:"(?:[^"\\]|\\.)*\\?|'(?:[^']|'')*)$/y, 'string'];
/** @type {Rule} */
const FLOW_START = [/[[{]/y, null];
/** @type {Rule[]} */
const YAML = [
  SPACE, [/(?<!\S)#.*/y, 'comment'], [/^(?:---|\.\.\.)(?!\S)/y, 'meta'], [/[-?:](?!\S)/y, null], FLOW_START, [/[\]},]/y, null],
  [/[&*!][^\s,\]}]*/y, 'meta'], BLOCK_SCALAR, [/(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')(?=\s*:)/y, 'key'], OPEN_QUOTE, QUOTED,
];
/** @type {Rule[]} */
const YAML_FLOW = [...YAML, [/[^,\]}:#]+(?=:(?!\S))/y, 'key'], [/(?:(?!\s#)[^,\]}])+/y, 'scalar']];

/** @type {Record<string, Rule[] | undefined>} */
const RULES = {
  YAML: [...YAML, [/(?:(?!\s#).)+?(?=:(?!\S))/y, 'key'], [/(?:(?!\s#).)+/y, 'scalar']],
  PROPERTIES: [
    [/^\s*[#!].*/y, 'comment'], [/^\s*(?:[^\s=:\\]|\\.)+/y, 'key'], [/\s*[=:]\s*|\s+/y, null],
  ],
  JSON: [SPACE, [/"(?:[^"\\]|\\.)*"(?=\s*:)/y, 'key'], QUOTED, [/[-\w.+]+/y, 'literal']],
  TOML: [
    [/^\s*\[\[?[\w"'. -]+\]\]?(?=\s*(?:#|$))/y, 'meta'], SPACE, [/#.*/y, 'comment'], [/"""/y, 'string', '"""'],
    [/'''/y, 'string', "'''"], [/(?:[\w.-]|"[^"]*"|'[^']*')+(?=\s*=)/y, 'key'], QUOTED, [/[-\w.+:]+/y, 'literal'],
  ],
  XML: [
    [/<!--/y, 'comment', '-->'], [/<!\[CDATA\[/y, 'string', ']]>'], [/<\?/y, 'meta', '?>'], [/<\/?[^\s<>/]*|\/?>/y, 'key'],
    [/[\w:.-]+(?=\s*=\s*["'])/y, 'literal'], [/(?<==\s*)(?:"[^"]*"|'[^']*')/y, 'string'], [/&#?\w+;/y, 'meta'], [/\w+/y, null],
  ],
};

/** @returns {State} */
export const startState = () => ({ open: null, block: -1, continued: false });

/**
 * Returns the tokens of a line in order, and updates the state for the next line.
 *
 * @param {string} format the name of a ConfigFormat
 * @param {string} line
 * @param {State} state
 * @returns {Token[]}
 */
export function tokenize(format, line, state) {
  let rules = RULES[format];
  /** @type {Token[]} */
  const tokens = [];
  if (!rules) return tokens;
  const text = line.slice(0, MAX_LINE);
  const indent = text.search(/\S/);
  const continued = state.continued;
  state.continued = format === 'PROPERTIES' && continues(line, continued);
  if (continued || (state.block >= 0 && (indent < 0 || indent > state.block))) {
    add(tokens, text, 0, text.length, 'string');
    return tokens;
  }
  state.block = -1;

  let at = state.open ? close(tokens, line, 0, 0, state.open, state) : 0;
  while (at < text.length) {
    const rule = rules.find(([pattern]) => {
      pattern.lastIndex = at;
      return pattern.test(text);
    });
    const end = rule ? rule[0].lastIndex : at + 1;
    if (rule?.[2]) {
      at = close(tokens, line, at, end, rule, state);
      continue;
    }
    add(tokens, text, at, end, rule?.[1] ?? null);
    at = end;
    if (rule === FLOW_START) rules = YAML_FLOW;
    if (rule === BLOCK_SCALAR || rule === OPEN_QUOTE) state.block = tokens.findLast(token => token.kind === 'key')?.from ?? indent;
    if (format === 'PROPERTIES' && rule?.[1] === null) rules = [[/.+/y, 'scalar']];
  }
  return tokens;
}

/**
 * Whether a line of a properties file goes on in the next one.
 *
 * @param {string} line
 * @param {boolean} continued whether it continues a line itself, and so is no comment
 */
export function continues(line, continued = false) {
  if (!continued && /^\s*[#!]/.test(line)) return false;
  let count = 0;
  while (line[line.length - 1 - count] === '\\') count++;
  return count % 2 === 1;
}

/**
 * Adds a token that lasts to the end mark of its rule or to the end of the line, and returns where it ends.
 *
 * @param {Token[]} tokens
 * @param {string} line
 * @param {number} from
 * @param {number} inside where to look for the end mark
 * @param {Rule} rule
 * @param {State} state
 */
function close(tokens, line, from, inside, rule, state) {
  const [, kind, mark = ''] = rule;
  const found = line.indexOf(mark, inside);
  const to = found < 0 ? line.length : found + mark.length;
  state.open = found < 0 ? rule : null;
  add(tokens, line, from, Math.min(to, MAX_LINE), kind);
  return to;
}

/**
 * @param {Token[]} tokens
 * @param {string} line
 * @param {number} from
 * @param {number} to
 * @param {Rule[1]} matched
 */
function add(tokens, line, from, to, matched) {
  if (!matched) return;
  const text = line.slice(from, to);
  const kind = matched !== 'scalar' ? matched : LITERAL.test(text) ? 'literal' : 'string';
  let at = from;
  for (const { index, 0: placeholder } of kind === 'string' ? text.matchAll(PLACEHOLDER) : []) {
    if (from + index > at) tokens.push({ from: at, to: from + index, kind });
    at = from + index + placeholder.length;
    tokens.push({ from: from + index, to: at, kind: 'meta' });
  }
  if (to > at) tokens.push({ from: at, to, kind });
}
