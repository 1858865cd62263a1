// Colours listings and differences. Highlights leave the elements as the server sent them, so live.js can compare them.
import { KINDS, startState, tokenize } from './syntax.js';

/** @import { Token } from './syntax.js' */

/** The browser visits all highlights after every change of the page, which in the editor is every key. */
const MAX_LINES = document.querySelector('[data-editor]') ? 300 : 10000;

/**
 * What the lines of a format look like, for a table that has no data-format around it.
 *
 * @type {[string, RegExp][]}
 */
const SIGNS = [
  ['XML', /^\s*<[\w?!/]/], ['JSON', /^\s*(?:\{\s*(?:$|")|"[^"]*": .*[,{[]$)/], ['TOML', /^(?:\[[\w.[\]-]+\]$|[\w.-]+ = ["'[])/],
  ['PROPERTIES', /^[\w.[\]-]+ ?=/], ['YAML', /^\s*(?:- )?[\w.-]+:(?: |$)/],
];

/** @param {Element} cell */
function textNodes(cell) {
  const walker = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT);
  const nodes = [];
  while (walker.nextNode()) {
    if (!walker.currentNode.parentElement?.matches('.no-newline')) nodes.push(/** @type {Text} */ (walker.currentNode));
  }
  return nodes;
}

/**
 * Without the picture of a carriage return.
 *
 * @param {Text[]} nodes
 */
const lineOf = nodes => nodes.map(node => node.data).join('').replace(/␍$/, '');

/** @param {Element[]} cells */
function guessFormat(cells) {
  const lines = cells.slice(0, 20).map(cell => lineOf(textNodes(cell)));
  const counts = SIGNS.map(([, sign]) => lines.filter(line => sign.test(line)).length);
  const most = Math.max(...counts);
  return most > 0 ? SIGNS[counts.indexOf(most)][0] : 'TEXT';
}

/**
 * Emphasised, overridden and encrypted text keeps its own colour.
 *
 * @param {Text[]} nodes
 * @param {Token[]} tokens
 */
function highlight(nodes, tokens) {
  let start = 0;
  for (const node of nodes) {
    for (const { from, to, kind } of node.parentElement?.closest('mark, s, .cipher') ? [] : tokens) {
      const startOffset = Math.max(from - start, 0);
      const endOffset = Math.min(to - start, node.length);
      if (startOffset < endOffset) {
        CSS.highlights.get(kind)?.add(new StaticRange({ startContainer: node, startOffset, endContainer: node, endOffset }));
      }
    }
    start += node.length;
  }
}

function paint() {
  KINDS.forEach(kind => CSS.highlights.set(kind, new Highlight()));
  let left = MAX_LINES;
  for (const table of document.querySelectorAll('table.lines, table.diff')) {
    const cells = [...table.querySelectorAll('.text, .code')].slice(0, left);
    left -= cells.length;
    const format = table.closest('[data-format]')?.getAttribute('data-format') ?? guessFormat(cells);
    let before = startState();
    let after = startState();
    let hunk = null;
    for (const cell of cells) {
      if (cell.closest('tbody') !== hunk) [hunk, before, after] = [cell.closest('tbody'), startState(), startState()];
      const nodes = textNodes(cell);
      const old = cell.matches('.before, .removed > *');
      highlight(nodes, tokenize(format, lineOf(nodes), old ? before : after));
      if (cell.matches('.unified .same > *')) before = { ...after };
    }
  }
}

if ('highlights' in CSS) {
  paint();
  document.addEventListener('roster:refreshed', paint);
}
