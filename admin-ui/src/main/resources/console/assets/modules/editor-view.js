// CodeMirror in the place of the textarea, and the notes on the cursor's line below it.
import {
  Compartment, EditorState, EditorView, acceptCompletion, bracketMatching, defaultKeymap, drawSelection, foldGutter, foldKeymap,
  highlightActiveLine, highlightActiveLineGutter, highlightSpecialChars, history, historyKeymap, indentLess, indentMore, keymap,
  lineNumbers, openSearchPanel, search, searchKeymap,
} from './codemirror.js';
import { completion } from './editor-completion.js';
import { language } from './editor-language.js';
import { effectAt, findingsAt, marks, positionOf, showCheck } from './editor-marks.js';
import { nameOf, placeAt } from './editor-outline.js';
import { Properties, describe } from './editor-properties.js';
import { references, referencesAt } from './editor-references.js';
import { replaceSecret, secretAt, secrets } from './editor-secrets.js';
import { PHRASES, element, words } from './editor-texts.js';

/** @import { Assistance } from './editor-contract.js' */

const HOUR_MS = 3600000;
/** Characters that reorder text or hide in it, beyond those that CodeMirror shows. */
const HIDDEN = /[\u202a-\u202c\u2060-\u2064\u2068]/;

/** Tab passes through the editor until the user types, moves the cursor or clicks in it. */
const tabbing = [
  keymap.of([{ key: 'Tab', run: view => acceptCompletion(view) || indentMore(view), shift: indentLess }]),
  EditorView.domEventObservers({
    focus: (_, view) => view.setTabFocusMode(HOUR_MS),
    mouseup: (_, view) => view.setTabFocusMode(false),
  }),
];

/**
 * The browser's caret moves to the start of a line that is redrawn without the focus. CodeMirror puts it back on a timer
 * after the focus returns, which is too late for a key that follows at once. A pointer sets its own position.
 */
function restoreCaretOnFocus() {
  let pointed = false;
  return EditorView.domEventObservers({
    pointerdown: () => { pointed = true; },
    blur: () => { pointed = false; },
    focus: (_, view) => { if (!pointed) view.focus(); },
  });
}

export class CodeEditor {
  #view;
  #format;
  #language = new Compartment();
  #properties = new Properties();
  #notes = /** @type {HTMLElement} */ (document.getElementById('line-notes'));
  #invalid;

  /**
   * @param {HTMLTextAreaElement} textarea is hidden, and stays the form's field
   * @param {string} format
   * @param {{ changed: () => void, left: () => void }} listener
   */
  constructor(textarea, format, listener) {
    this.#format = format;
    this.#invalid = textarea.ariaInvalid === 'true';
    const doc = EditorState.create({ doc: textarea.value }).doc;
    const focused = document.activeElement === textarea;
    this.#view = new EditorView({
      doc,
      selection: { anchor: focused ? textarea.selectionStart : 0 },
      extensions: [
        EditorView.cspNonce.of(document.getElementById('editor-script')?.nonce ?? ''), EditorState.phrases.of(PHRASES),
        EditorView.contentAttributes.of(() => ({
          'aria-labelledby': 'content-label', 'aria-describedby': 'editor-escape findings', 'aria-invalid': String(this.#invalid),
          tabindex: '0',
        })),
        this.#language.of([language(format, doc), completion(format, this.#properties)]), secrets, references,
        lineNumbers(), marks, foldGutter(), history(), drawSelection(), bracketMatching(), search({ top: true }),
        EditorState.allowMultipleSelections.of(true),
        highlightActiveLine(), highlightActiveLineGutter(), highlightSpecialChars({ addSpecialChars: HIDDEN }),
        restoreCaretOnFocus(), tabbing, keymap.of([...searchKeymap, ...defaultKeymap, ...historyKeymap, ...foldKeymap]),
        EditorView.domEventObservers({ blur: listener.left }),
        EditorView.updateListener.of(update => {
          if (update.docChanged) listener.changed();
          if (update.docChanged || update.selectionSet) this.#showNotes();
        }),
      ],
    });
    textarea.after(this.#view.dom);
    textarea.hidden = true;
    document.getElementById('editor-foot')?.removeAttribute('hidden');
    document.getElementById('editor-search')?.addEventListener('click', () => openSearchPanel(this.#view));
    if (focused) this.focus();
  }

  get text() {
    return this.#view.state.doc.toString();
  }

  set text(insert) {
    this.#view.dispatch({ changes: { from: 0, to: this.#view.state.doc.length, insert } });
  }

  /** @param {string} format */
  set format(format) {
    this.#format = format;
    const extensions = [language(format, this.#view.state.doc), completion(format, this.#properties)];
    this.#view.dispatch({ effects: this.#language.reconfigure(extensions) });
  }

  /** Whether the list of completions is open. */
  get completing() {
    return this.#view.contentDOM.hasAttribute('aria-controls');
  }

  focus() {
    this.#view.focus();
  }

  /**
   * @param {number} line
   * @param {number} column
   */
  goTo(line, column) {
    const anchor = positionOf(this.#view.state.doc, line, column);
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'nearest', yMargin: 100 }) });
    this.focus();
  }

  /** @param {string} url */
  async loadProperties(url) {
    await this.#properties.load(url);
    this.#showNotes();
  }

  /**
   * @param {Assistance | null} assistance for the present text
   * @param {boolean} invalid
   */
  showCheck(assistance, invalid) {
    this.#invalid = invalid;
    showCheck(this.#view, assistance);
    this.#showNotes();
  }

  /** What the pointer gets from tooltips, for the keyboard and for touch. */
  #showNotes() {
    const view = this.#view;
    const { state } = view;
    const line = state.doc.lineAt(state.selection.main.head);
    const place = placeAt(state.doc, this.#format, line.from);
    const property = place?.key && this.#properties.find(nameOf(place));
    const effect = effectAt(state, line);
    const secret = secretAt(state, line);
    const focused = [...this.#notes.querySelectorAll('button')].findIndex(each => each === document.activeElement);
    this.#notes.replaceChildren(
      ...findingsAt(state, line).slice(0, 3).map(({ severity, message, actions = [] }) => element('p', '',
        element('span', `finding-${severity}`, message),
        ...actions.map(action => button(action.name, () => action.apply(view, line.from, line.to))))),
      effect ? element('p', '', element('b', `effect-${effect.kind}`, effect.label), ' ', effect.detail) : '',
      secret ? element('p', '', words('secret-hint'), button(words('secret-replace'), () => replaceSecret(view, this.#format, secret))) : '',
      ...referencesAt(line).slice(0, 3).map(text => element('p', '', text)),
      property ? describe(property) : '');
    this.#notes.querySelectorAll('button')[focused]?.focus();
  }
}

/**
 * @param {string} label
 * @param {() => void} onclick
 */
const button = (label, onclick) => Object.assign(element('button', 'button small', label), { type: 'button', onclick });
