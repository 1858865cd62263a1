// Keeps a page up to date: asks for it again and takes the regions marked data-live out of it. The button says "Live" only while that
// is so. It pauses while somebody works in a region, and when nobody has touched the page for long, so that an open window does not
// keep its session for ever.
'use strict';
(() => {
  const PERIOD = 3000;
  const PATIENCE = 10000;
  const IDLE = 15 * 60 * 1000;
  const toggle = document.querySelector('[data-live-toggle]');
  const regions = page => [...page.querySelectorAll('[data-live]')];
  if (!toggle || !regions(document).length) return;
  const words = toggle.dataset;
  const controls = toggle.parentElement;
  const opened = new WeakSet();
  let wanted = true;
  let trouble = null;
  let asking = false;
  let touched = Date.now();
  let pointed = 0;

  const changed = field => (['checkbox', 'radio'].includes(field.type) ? field.checked !== field.defaultChecked : field.value !== field.defaultValue);
  const inUse = region => [...region.querySelectorAll(':focus-visible')].some(focused => focused !== toggle)
      || [...region.querySelectorAll('input, textarea')].some(changed)
      || [...region.querySelectorAll('details[open]')].some(details => opened.has(details));
  const paused = () => !wanted || Date.now() - touched > IDLE || Date.now() - pointed < PERIOD
      || !(document.getSelection()?.isCollapsed ?? true) || regions(document).some(inUse);

  function show() {
    const state = trouble ? 'off' : paused() ? 'paused' : 'on';
    toggle.dataset.state = state;
    toggle.textContent = words[state];
    toggle.setAttribute('aria-pressed', String(wanted));
  }

  // While the server is away buttons that change are off: the browser would leave the page, and what was typed into it.
  function tell(now) {
    if (now === trouble) return;
    trouble = now;
    document.getElementById('not-live')?.remove();
    document.querySelectorAll('main form[method="post"] button:enabled, [data-waits]').forEach(button => {
      button.disabled = button.toggleAttribute('data-waits', trouble === 'away');
    });
    if (!trouble) return;
    const notice = Object.assign(document.createElement('p'), { id: 'not-live', className: 'notice problem', textContent: words[trouble] + ' ' });
    notice.setAttribute('role', 'alert');
    if (trouble !== 'away') {
      notice.append(Object.assign(document.createElement('a'), { href: location.pathname + location.search, textContent: words.reload }));
    }
    document.getElementById('main').prepend(notice);
  }

  // A region with a form differs in every answer, by its token. It can say by the value of data-live when it has really changed.
  const edition = region => region.dataset.live || region.innerHTML;

  function take(page) {
    const fresh = regions(page);
    const focused = document.activeElement === toggle;
    const asOf = page.querySelector('[data-as-of]');
    if (asOf) controls.querySelector('[data-as-of]').textContent = asOf.textContent;
    regions(document).forEach((region, index) => {
      if (edition(fresh[index]) === edition(region)) return;
      const scrolled = [...region.querySelectorAll('.scroll')].map(box => box.scrollLeft);
      region.replaceWith(document.adoptNode(fresh[index]));
      fresh[index].querySelector('.live')?.replaceWith(controls);
      fresh[index].querySelectorAll('.scroll').forEach((box, at) => { box.scrollLeft = scrolled[at] ?? 0; });
    });
    if (focused) toggle.focus({ preventScroll: true });
    const navigation = document.querySelector('.nav:not(:hover, :focus-within)');
    navigation?.replaceWith(document.adoptNode(page.querySelector('.nav')));
    document.dispatchEvent(new Event('roster:refreshed'));
  }

  async function ask() {
    const address = location.href;
    const answer = await fetch(address, { headers: { Accept: 'text/html' }, cache: 'no-store', signal: AbortSignal.timeout(PATIENCE) });
    if (answer.redirected) return answer.url.includes('/console/sign-in') ? 'ended' : 'gone';
    if (answer.status >= 500 || answer.status === 429) return 'away';
    const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
    if (regions(page).length !== regions(document).length) return 'gone';
    if (!paused() && address === location.href) take(page);
    return null;
  }

  async function refresh() {
    if (!asking && !document.hidden && (trouble === 'away' || !paused())) {
      asking = true;
      tell(await ask().catch(() => 'away'));
      asking = false;
    }
    show();
  }

  toggle.hidden = false;
  toggle.addEventListener('click', () => {
    wanted = !wanted;
    pointed = 0;
    show();
    refresh();
  });
  for (const kind of ['pointermove', 'keydown', 'focus']) {
    window.addEventListener(kind, () => { touched = Date.now(); }, { passive: true });
  }
  // Rows must not move while somebody aims at one.
  document.addEventListener('pointermove', event => { if (event.target.closest?.('[data-live] :is(tr, li)')) pointed = Date.now(); });
  document.addEventListener('click', event => { if (event.target.closest('summary')) opened.add(event.target.closest('details')); });
  document.addEventListener('input', show);
  document.addEventListener('visibilitychange', refresh);
  setInterval(refresh, PERIOD);
  show();
})();
