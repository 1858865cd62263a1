// Keys: branches open in place, arrow keys go through the tree, and a value that was typed is not left without a question.
'use strict';
(() => {
  const PATIENCE_MS = 10000;
  const links = () => [...document.querySelectorAll('#tree tbody tr > :first-child > a')];
  let latest = null;

  // Whatever goes wrong, the page behind the link says what.
  async function toggle(branch, byKeyboard) {
    latest = branch;
    const address = branch.pathname + branch.search;
    const tree = await fetch(address, { headers: { Accept: 'text/html' }, signal: AbortSignal.timeout(PATIENCE_MS) })
      .then(answer => answer.text()).then(html => new DOMParser().parseFromString(html, 'text/html').getElementById('tree'), () => null);
    if (latest !== branch) return;
    if (!tree) return location.assign(address);
    document.getElementById('tree').replaceWith(document.adoptNode(tree));
    history.replaceState(null, '', address);
    if (byKeyboard) links().find(link => link.dataset.path === branch.dataset.path)?.focus();
  }

  const modified = event => event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
  document.addEventListener('click', event => {
    const branch = event.target.closest('#tree [aria-expanded]');
    if (!branch || modified(event)) return;
    event.preventDefault();
    toggle(branch, event.detail === 0);
  });

  const depth = link => Number(link.parentElement.className.slice(1));
  document.addEventListener('keydown', event => {
    const link = event.target;
    const all = links();
    const at = all.indexOf(link);
    if (at < 0 || modified(event) || !event.key.startsWith('Arrow')) return;
    event.preventDefault();
    if (link.ariaExpanded === { ArrowRight: 'false', ArrowLeft: 'true' }[event.key]) toggle(link, true);
    else if (event.key === 'ArrowLeft') all.slice(0, at).findLast(above => depth(above) < depth(link))?.focus();
    else all[event.key === 'ArrowUp' ? at - 1 : at + 1]?.focus();
  });

  let sent = false;
  const value = () => document.getElementById('content');
  document.addEventListener('submit', event => { sent = event.target === value()?.form; });
  window.addEventListener('pageshow', () => { sent = false; });
  window.addEventListener('beforeunload', event => {
    const field = value();
    if (field && !sent && (field.dataset.returned || field.value !== field.defaultValue)) event.preventDefault();
  });
})();
