// Shows each published reference to a secret store as a chip with its state. Unlike a secret, it stays editable.
import { Decoration, EditorView } from './codemirror.js';

/** @import { Line } from '@codemirror/state' */

const REFERENCE = /\{[a-z0-9-]+\}[^\n"'{}]+/g;

/**
 * A status has its reference without the optional colon and needless slashes.
 *
 * @param {string} reference
 */
const key = reference => reference.trim().replace(/(?<=\})[:/]+|\/(?=[/#]|$)/g, '');

/**
 * Finds the references of a text whose states the page lists. Each check renews that list.
 *
 * @param {string} text
 */
function find(text) {
  const known = new Map([...document.querySelectorAll('#references > div')]
    .map(status => [key(status.querySelector('code')?.textContent ?? ''), status]));
  return [...text.matchAll(REFERENCE)].flatMap(({ 0: reference, index }) => {
    const status = known.get(key(reference));
    return status ? [{ from: index, to: index + reference.length, status }] : [];
  });
}

/** @param {Element} status */
const details = status => [...status.querySelectorAll('.below')].map(each => each.textContent).join(' ');

/** @param {Element} status */
const chip = status => Decoration.mark({
  class: status.children[0].className,
  attributes: { 'data-state': status.querySelector('b')?.textContent ?? '', title: details(status) },
});

// Outer decorations are not split where the syntax changes its color.
export const references = EditorView.outerDecorations.of(({ state, visibleRanges }) => Decoration.set(
  visibleRanges.flatMap(range => find(state.sliceDoc(range.from, range.to))
    .map(({ from, to, status }) => chip(status).range(range.from + from, range.from + to)))));

/**
 * Describes the references of a line.
 *
 * @param {Line} line
 */
export const referencesAt = line => find(line.text).map(({ status }) => details(status));
