// The editor: line numbers, checks while one types, unsaved text, a question before edited text is left.
'use strict';
(() => {
  const form = document.querySelector('[data-editor]');
  if (!form) return;
  const field = name => form.elements.namedItem(name);
  const text = field('content');
  const returned = form.dataset.returned === 'true';
  const edited = () => returned || text.value !== text.defaultValue;

  // Line numbers beside the text.
  const MAX_NUMBERED = 20000;
  const gutter = document.createElement('pre');
  gutter.className = 'gutter';
  gutter.setAttribute('aria-hidden', 'true');
  text.before(gutter);
  let shown = 0;
  const number = () => {
    const lines = text.value.split('\n').length;
    if (lines === shown) return;
    shown = lines;
    gutter.hidden = lines > MAX_NUMBERED;
    if (!gutter.hidden) gutter.textContent = Array.from({ length: lines }, (_, i) => i + 1).join('\n') + '\n\n\n';
    gutter.scrollTop = text.scrollTop;
  };
  number();
  text.addEventListener('scroll', () => { gutter.scrollTop = text.scrollTop; });

  // To the place that a finding or the address names.
  const goTo = ({ line, column }) => {
    if (!(line > 0)) return;
    const lines = text.value.split('\n');
    const start = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
    const at = start + Math.min((column || Infinity) - 1, (lines[line - 1] || '').length);
    text.focus();
    text.setSelectionRange(at, at);
    text.scrollTop = (line - 5) * parseFloat(getComputedStyle(text).lineHeight);
  };
  const linkFindings = () => form.querySelectorAll('#findings [data-line] > .status:not(:has(a))').forEach(status => {
    const link = Object.assign(document.createElement('a'), { href: '#content', textContent: status.textContent });
    link.addEventListener('click', event => { event.preventDefault(); goTo(status.parentElement.dataset); });
    status.replaceChildren(link);
  });
  linkFindings();
  goTo(document.getElementById('content-error')?.dataset ?? { line: new URLSearchParams(location.search).get('line') });

  // Checks. The answer is the same page, whose parts replace these. The difference and the name of the compared text come
  // together, so the form never names a text whose difference is not shown.
  const PAUSE_MS = 500;
  const PATIENCE_MS = 30000;
  const MAX_BYTES = 1024 * 1024;
  let waiting = 0;
  let asking = null;
  const stop = () => { clearTimeout(waiting); asking?.abort(); };
  const say = words => {
    document.getElementById('verdict').textContent = words;
    document.getElementById('checked').textContent = '';
  };
  const show = page => {
    const focused = document.activeElement;
    const way = form.querySelector('[name=way]:checked');
    document.querySelectorAll('[data-part]').forEach(part => {
      const next = page.getElementById(part.id);
      if (next && next.innerHTML !== part.innerHTML) part.replaceChildren(...next.childNodes);
    });
    const sameWay = way && document.getElementById(way.id);
    if (sameWay && !sameWay.disabled) sameWay.checked = true;
    if (!focused.isConnected) document.getElementById(focused.id)?.focus();
    document.getElementById('check').className = page.getElementById('check').className;
    text.ariaInvalid = page.getElementById('content').ariaInvalid;
    linkFindings();
  };
  const check = async () => {
    if (text.validity.customError) return say(text.validationMessage);
    if (!field('name').value) return;
    const { signal } = asking = new AbortController();
    try {
      const answer = await fetch(form.action, {
        method: 'POST', body: new URLSearchParams(new FormData(form)), redirect: 'manual',
        headers: { 'Roster-Live-Check': 'true', Accept: 'text/html' }, signal: AbortSignal.any([signal, AbortSignal.timeout(PATIENCE_MS)]),
      });
      const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
      if (answer.status < 500 && page.querySelector('[data-editor]')) show(page);
      else say(answer.status === 401 ? form.dataset.ended : form.dataset.away);
    } catch {
      if (!signal.aborted) say(form.dataset.away);
    }
  };
  const changed = () => {
    stop();
    number();
    text.setCustomValidity(new Blob([text.value]).size > MAX_BYTES ? form.dataset.tooLarge : '');
    waiting = setTimeout(() => { keep(); check(); }, PAUSE_MS);
  };
  [text, field('name'), field('format')].forEach(each => each.addEventListener('input', changed));

  // Unsaved text is kept with the version that it was made of, so the server notices what was published since.
  const KEPT = ['name', 'base', 'seen', 'format', 'content', 'comment'];
  const drafts = window.rosterDrafts;
  const keyOf = name => [form.dataset.namespace, name, field('set').value].join('/');
  const named = keyOf(field('name').value);
  const key = field('base').value === '0' && !drafts.read(named) ? keyOf('') : named;
  let offer = null;
  const keep = () => {
    if (edited()) drafts.write(key, Object.fromEntries(KEPT.map(name => [name, field(name).value])));
    else if (!offer?.isConnected) drafts.remove(key);
  };
  const draft = drafts.read(key);
  if (draft && draft.content !== text.defaultValue && !returned) {
    offer = document.getElementById('draft-notice').content.cloneNode(true).firstElementChild;
    offer.querySelector('[data-draft-restore]').addEventListener('click', () => {
      KEPT.filter(name => name in draft).forEach(name => { field(name).value = draft[name]; });
      changed();
    });
    offer.querySelector('[data-draft-discard]').addEventListener('click', () => drafts.remove(key));
    offer.querySelectorAll('button').forEach(button => button.addEventListener('click', () => { offer.remove(); text.focus(); }));
    form.before(offer);
  }
  keep();

  // Leaving
  let sent = false;
  form.addEventListener('submit', () => { sent = true; stop(); keep(); drafts.sending(key); });
  window.addEventListener('beforeunload', event => {
    if (sent || !edited()) return;
    keep();
    event.preventDefault();
  });
  field('comment').addEventListener('change', keep);
  window.addEventListener('pageshow', () => { sent = false; });
})();
