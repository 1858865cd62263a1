// The editor's page: checks while the user types, unsaved text, and a question before edited text is left.
import { CodeEditor } from './editor-view.js';

/**
 * The part of drafts.js that is used here.
 *
 * @typedef {object} Drafts
 * @property {(key: string) => Record<string, string> | null} read
 * @property {(key: string, draft: Record<string, string>) => void} write
 * @property {(key: string) => void} remove
 * @property {(key: string) => void} sending
 */

const PAUSE_MS = 500;
const TIMEOUT_MS = 30000;
const MAX_BYTES = 1024 * 1024;
const KEPT = ['name', 'base', 'seen', 'format', 'content', 'comment'];

const form = /** @type {HTMLFormElement} */ (document.querySelector('[data-editor]'));
const field = (/** @type {string} */ name) => /** @type {HTMLInputElement} */ (form.elements.namedItem(name));
const byId = (/** @type {string} */ id, page = document) => /** @type {HTMLElement} */ (page.getElementById(id));
const textarea = /** @type {HTMLTextAreaElement} */ (byId('content'));
const drafts = /** @type {Window & { rosterDrafts?: Drafts }} */ (window).rosterDrafts;
const returned = form.dataset.returned === 'true';

// Copying a large text at every key would slow typing down, so the form's field gets it when it is needed.
let stale = false;
const editor = new CodeEditor(textarea, field('format').value, {
  changed() {
    stale = true;
    changed();
  },
  left: sync,
});

function sync() {
  if (stale) textarea.value = editor.text;
  stale = false;
}

function edited() {
  sync();
  return returned || textarea.value !== textarea.defaultValue;
}

const tooLarge = () => new Blob([textarea.value]).size > MAX_BYTES;

/** @param {{ line?: string | null, column?: string }} place that a finding or the URL names */
function goTo({ line, column }) {
  if (Number(line) >= 1) editor.goTo(Math.floor(Number(line)), Number(column) || Infinity);
}

// Checks. The response is the same page, whose parts replace these. The difference and the name of the compared text
// come together, so the form never names a text whose difference is not shown.
let timer = 0;
/** @type {AbortController | null} */
let request = null;
/** @type {Promise<Document | string | undefined>} */
let running = Promise.resolve(undefined);

function stop() {
  clearTimeout(timer);
  request?.abort();
}

/** @param {string} [message] */
function report(message = '') {
  byId('verdict').textContent = message;
  byId('checked').textContent = '';
}

function showFindings() {
  for (const status of form.querySelectorAll('#findings [data-line] > .status:not(:has(a))')) {
    const link = Object.assign(document.createElement('a'), { href: '#editor', textContent: status.textContent });
    link.addEventListener('click', event => {
      event.preventDefault();
      goTo(status.parentElement?.dataset ?? {});
    });
    status.replaceChildren(link);
  }
  editor.showCheck(JSON.parse(byId('assistance').textContent?.trim() || 'null'), textarea.ariaInvalid === 'true');
}

/** @param {Document} page */
function show(page) {
  const focused = document.activeElement;
  const chosen = [...form.querySelectorAll('[name=way]:checked, [name=passwords]:checked')];
  for (const part of document.querySelectorAll('[data-part]')) {
    const next = page.getElementById(part.id);
    if (next && next.innerHTML !== part.innerHTML) part.replaceChildren(...next.childNodes);
  }
  for (const { id } of chosen) {
    const same = document.getElementById(id);
    if (same instanceof HTMLInputElement && !same.disabled) same.checked = true;
  }
  if (focused && !focused.isConnected) document.getElementById(focused.id)?.focus();
  byId('check').className = byId('check', page).className;
  textarea.ariaInvalid = byId('content', page).ariaInvalid;
  showFindings();
  document.dispatchEvent(new Event('roster:refreshed'));
}

function loadProperties() {
  const { propertiesUrl } = form.dataset;
  const name = field('name');
  if (!propertiesUrl || !name.value || !name.validity.valid) return;
  const url = new URL(propertiesUrl, location.href);
  url.searchParams.set('item', name.value);
  editor.loadProperties(url.href);
}

/**
 * Sends one check at a time, and none that became outdated while it waited. The server finishes a check even if its
 * request is cancelled, so on a busy server they would pile up ahead of the user's publication.
 *
 * @param {AbortSignal} signal
 */
function send(signal) {
  return running = running.then(() => (signal.aborted ? undefined : post(signal)));
}

/**
 * Returns the checked page, or the reason why there is none.
 *
 * @param {AbortSignal} signal
 */
async function post(signal) {
  try {
    const response = await fetch(form.action, {
      method: 'POST', body: new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)])),
      headers: { 'Roster-Live-Check': 'true', Accept: 'text/html' }, redirect: 'manual',
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const html = await response.text();
    if (signal.aborted) return undefined;
    const page = new DOMParser().parseFromString(html, 'text/html');
    if (response.status < 500 && page.querySelector('[data-editor]')) return page;
    return response.status === 401 ? form.dataset.ended : form.dataset.away;
  } catch {
    return form.dataset.away;
  }
}

async function check() {
  if (tooLarge()) return report(form.dataset.tooLarge);
  if (!field('name').value) return;
  loadProperties();
  const { signal } = request = new AbortController();
  const result = await send(signal);
  // A half-typed key is a syntax error, which is not worth reporting while completion offers the rest.
  const broken = result instanceof Document && result.getElementById('content-error');
  while (broken && editor.completing && !signal.aborted) await new Promise(resolve => { setTimeout(resolve, PAUSE_MS); });
  if (signal.aborted) return;
  if (result instanceof Document) show(result);
  else report(result);
}

/** Shows the findings of the published text, and leaves the rest of the page as it is. */
async function checkUnchanged() {
  const { signal } = request = new AbortController();
  const result = await send(signal);
  if (signal.aborted || !(result instanceof Document)) return;
  for (const id of ['findings', 'assistance']) byId(id).replaceChildren(...byId(id, result).childNodes);
  showFindings();
}

function changed() {
  stop();
  timer = setTimeout(() => {
    keep();
    check();
  }, PAUSE_MS);
}

function formatChanged() {
  editor.format = byId('workspace').dataset.format = field('format').value;
  changed();
}

// Unsaved text is kept with the version that it was made of, so the server notices what was published since.
const keyOf = (/** @type {string} */ name) => [form.dataset.namespace, name, field('set').value].join('/');
const named = keyOf(field('name').value);
const key = field('base').value === '0' && !drafts?.read(named) ? keyOf('') : named;
const offer = offerDraft();

function keep() {
  if (edited()) drafts?.write(key, Object.fromEntries(KEPT.map(name => [name, field(name).value])));
  else if (!offer?.isConnected) drafts?.remove(key);
}

function offerDraft() {
  const draft = drafts?.read(key);
  if (!draft || draft.content === textarea.defaultValue || returned) return null;
  const notice = /** @type {HTMLTemplateElement} */ (byId('draft-notice')).content.children[0];
  notice.querySelector('[data-draft-restore]')?.addEventListener('click', () => {
    KEPT.filter(name => name in draft).forEach(name => { field(name).value = draft[name]; });
    editor.text = draft.content;
    formatChanged();
  });
  notice.querySelector('[data-draft-discard]')?.addEventListener('click', () => drafts?.remove(key));
  notice.querySelectorAll('button').forEach(button => button.addEventListener('click', () => {
    notice.remove();
    editor.focus();
  }));
  form.before(notice);
  return notice;
}

let sent = false;
form.addEventListener('submit', event => {
  // CodeMirror's "Go to line" is a form within this one.
  if (event.target !== form) return;
  stop();
  keep();
  if (tooLarge()) {
    event.preventDefault();
    report(form.dataset.tooLarge);
    byId('verdict').scrollIntoView({ block: 'center' });
    return;
  }
  sent = true;
  drafts?.sending(key);
});
window.addEventListener('beforeunload', event => {
  if (sent || !edited()) return;
  keep();
  event.preventDefault();
});
window.addEventListener('pageshow', () => { sent = false; });
field('name').addEventListener('input', changed);
field('format').addEventListener('input', formatChanged);
field('comment').addEventListener('change', keep);

showFindings();
goTo(document.getElementById('content-error')?.dataset ?? { line: new URLSearchParams(location.search).get('line') });
loadProperties();
keep();
// The user may have typed into the textarea while the scripts were loading.
if (textarea.value !== textarea.defaultValue) changed();
else if (!returned && textarea.value && !byId('assistance').textContent) checkUnchanged();
