// Keeps every page up to date, or says that it is old. It asks for the page again. A page with the Live button takes the regions marked
// data-live out of the response. Nothing else is ever replaced, since a form must be sent with the version that its user has seen: if
// the rest differs, a notice says so. The button says "Live" only while that is so. It pauses while the user works in a region, and
// when the page has not been touched for long, so that an open window does not keep its session for ever.
'use strict';
(() => {
  const PATIENCE = 10000;
  const IDLE = 15 * 60 * 1000;
  const main = document.getElementById('main');
  const toggle = document.querySelector('[data-live-toggle]');
  const PERIOD = toggle ? 3000 : 10000;
  const regions = page => (toggle ? [...page.querySelectorAll('[data-live]')] : []);
  // Asking again for a page that was denied would fill the audit log.
  const repeatable = main.dataset.repeatable && !(performance.getEntriesByType('navigation')[0]?.responseStatus >= 400);
  if (!repeatable && !regions(document).length) return;

  // What a page says, without what changes as time passes. data-changing marks more of that.
  const PASSING = 'main > .notice:is([role=status], #not-live), .live, .as-of, time, noscript, [type=hidden], [data-changing]';
  function content(page, withRegions) {
    const copy = page.getElementById('main')?.cloneNode(true);
    copy?.querySelectorAll(withRegions || !toggle ? PASSING : `${PASSING}, [data-live]`).forEach(part => part.remove());
    const fields = [...copy?.querySelectorAll('input, option') ?? []].map(field => [field.defaultValue, field.defaultChecked, field.defaultSelected]);
    return copy?.textContent.replace(/\s+/g, ' ') + JSON.stringify(fields);
  }
  const first = { whole: content(document, true), fixed: content(document, false) };

  const words = { ...main.dataset, ...toggle?.dataset };
  const controls = toggle?.parentElement;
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
      || (toggle && !(document.getSelection()?.isCollapsed ?? true)) || regions(document).some(inUse);

  function show() {
    if (!toggle) return;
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
      button.disabled = button.toggleAttribute('data-waits', trouble === 'away' && toggle !== null);
    });
    if (!trouble) return;
    const notice = Object.assign(document.createElement('p'), { id: 'not-live', className: 'notice problem', textContent: words[trouble] + ' ' });
    notice.setAttribute('role', 'alert');
    if (trouble !== 'away') {
      notice.append(Object.assign(document.createElement('a'), { href: location.pathname + location.search, textContent: words.reload }));
    }
    main.prepend(notice);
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
    // A message that something was done describes the state that the page came with.
    if (content(page, true) !== first.whole && !paused()) main.querySelector(':scope > .notice.done')?.remove();
    if (regions(page).length !== regions(document).length) return 'gone';
    if (toggle && !paused() && address === location.href) take(page);
    return repeatable && content(page, false) !== first.fixed ? 'gone' : null;
  }

  async function refresh() {
    if (!asking && !document.hidden && (toggle || trouble !== 'gone') && (trouble === 'away' || !paused())) {
      asking = true;
      tell(await ask().catch(() => 'away'));
      asking = false;
    }
    show();
  }

  if (toggle) toggle.hidden = false;
  toggle?.addEventListener('click', () => {
    wanted = !wanted;
    pointed = 0;
    show();
    refresh();
  });
  for (const kind of ['pointermove', 'keydown', 'focus']) {
    window.addEventListener(kind, () => { touched = Date.now(); }, { passive: true });
  }
  // Rows must not move while somebody aims at one.
  document.addEventListener('pointermove', event => { if (toggle && event.target.closest?.('[data-live] :is(tr, li)')) pointed = Date.now(); });
  document.addEventListener('click', event => { if (event.target.closest('summary')) opened.add(event.target.closest('details')); });
  document.addEventListener('input', show);
  document.addEventListener('visibilitychange', refresh);
  setInterval(refresh, PERIOD);
  show();
})();
