// Shows the server's check in the text: findings with their fixes, and what each changed line will do.
import {
  Decoration, EditorView, GutterMarker, RangeSet, StateEffect, StateField, forEachDiagnostic, gutter, isolateHistory, keymap,
  lintGutter, lintKeymap, setDiagnostics,
} from './codemirror.js';
import { element } from './editor-texts.js';

/** @import { Action, Diagnostic } from '@codemirror/lint' */
/** @import { ChangeDesc, EditorState, Line, Text } from '@codemirror/state' */
/** @import { Assistance, Effect, Fix, Range } from './editor-contract.js' */

/** The kinds differ in shape, not only in colour. */
const SIGNS = { live: '●', restart: '↻', overridden: '⊘', unused: '○', unknown: '?' };

class EffectMarker extends GutterMarker {
  /** @param {Effect} effect */
  constructor(effect) {
    super();
    this.effect = effect;
  }

  toDOM() {
    const { kind, label, detail } = this.effect;
    return Object.assign(element('span', `effect-${kind}`, SIGNS[kind]), { title: `${label}\n${detail}` });
  }
}

/** @type {import('@codemirror/state').StateEffectType<Effect[]>} */
const checked = StateEffect.define();

/**
 * The effects at the starts of their lines, and the changes since the check. An edited line loses its effect.
 *
 * @type {StateField<{ effects: RangeSet<EffectMarker>, since: ChangeDesc }>}
 */
const lastCheck = StateField.define({
  create: state => ({ effects: RangeSet.empty, since: state.changes().desc }),
  update(value, { effects, changes, docChanged, startState, newDoc, state }) {
    const next = effects.find(effect => effect.is(checked));
    if (next) {
      const markers = /** @type {Effect[]} */ (next.value).filter(({ line }) => line <= newDoc.lines)
        .map(effect => new EffectMarker(effect).range(newDoc.line(effect.line).from));
      return { effects: RangeSet.of(markers, true), since: state.changes().desc };
    }
    if (!docChanged) return value;
    const filter = (/** @type {number} */ from) => !changes.touchesRange(from, startState.doc.lineAt(from).to);
    return { effects: value.effects.update({ filter }).map(changes), since: value.since.composeDesc(changes.desc) };
  },
});

const labels = EditorView.decorations.compute([lastCheck], state => {
  const lines = [];
  for (const cursor = state.field(lastCheck).effects.iter(); cursor.value; cursor.next()) {
    const { kind, label } = cursor.value.effect;
    lines.push(Decoration.line({ attributes: { 'data-effect': kind, 'data-label': label } }).range(cursor.from));
  }
  return Decoration.set(lines);
});

export const marks = [
  lastCheck, labels, lintGutter(),
  gutter({ class: 'effects', markers: view => view.state.field(lastCheck).effects }),
  keymap.of([...lintKeymap, { key: 'Mod-.', run: fixLine }]),
];

/**
 * Returns the position of a line and a column that count from 1, or the nearest one in the text.
 *
 * @param {Text} doc
 * @param {number} number
 * @param {number} column
 */
export function positionOf(doc, number, column) {
  const line = doc.line(Math.max(1, Math.min(number, doc.lines)));
  return Math.min(line.from + Math.max(column, 1) - 1, line.to);
}

/**
 * @param {Text} doc
 * @param {Range} range
 */
function rangeOf(doc, { line, column, endLine, endColumn }) {
  const from = positionOf(doc, line, column);
  return { from, to: Math.max(from, positionOf(doc, endLine, endColumn)) };
}

/**
 * @param {EditorView} view
 * @param {Assistance | null} assistance for the text that the view has now
 */
export function showCheck(view, assistance) {
  const { doc } = view.state;
  const diagnostics = (assistance?.findings ?? []).map(finding => ({
    ...rangeOf(doc, finding), severity: finding.severity, message: finding.message,
    actions: finding.fix ? [action(doc, finding.fix)] : [],
  }));
  view.dispatch(setDiagnostics(view.state, diagnostics), { effects: checked.of(assistance?.effects ?? []) });
}

/**
 * @param {Text} doc
 * @param {Fix} fix
 * @returns {Action}
 */
function action(doc, fix) {
  const { from, to } = rangeOf(doc, fix);
  return {
    name: fix.label,
    apply(view) {
      const { since } = view.state.field(lastCheck);
      if (since.touchesRange(from, to)) return;
      const start = since.mapPos(from);
      view.dispatch({
        changes: { from: start, to: start + to - from, insert: fix.text }, selection: { anchor: start + fix.text.length },
        annotations: isolateHistory.of('full'), scrollIntoView: true,
      });
      view.focus();
    },
  };
}

/**
 * @param {EditorState} state
 * @param {Line} line
 */
export function findingsAt(state, line) {
  /** @type {Diagnostic[]} */
  const found = [];
  forEachDiagnostic(state, (diagnostic, from, to) => {
    if (from <= line.to && to >= line.from) found.push(diagnostic);
  });
  return found;
}

/**
 * @param {EditorState} state
 * @param {Line} line
 */
export function effectAt(state, line) {
  const cursor = state.field(lastCheck).effects.iter(line.from);
  return cursor.from === line.from ? cursor.value?.effect : undefined;
}

/** @param {EditorView} view */
function fixLine(view) {
  const line = view.state.doc.lineAt(view.state.selection.main.head);
  const [fix] = findingsAt(view.state, line).flatMap(finding => finding.actions ?? []);
  fix?.apply(view, line.from, line.to);
  return !!fix;
}
