// Ticks of a table: counts them, has the one in the head stand for all, and chooses a range with Shift.
'use strict';
(() => {
  let last = null;
  const ticksOf = form => [...form.querySelectorAll('tbody [type="checkbox"]')];

  function show(form) {
    const head = form.elements.all;
    if (!head) return;
    const ticks = ticksOf(form);
    for (const tick of ticks) tick.closest('tr').classList.toggle('chosen', tick.checked);
    // The head means all that the filter shows, those on other pages too.
    const count = head.checked ? Number(form.dataset.ticks) : ticks.filter(tick => tick.checked).length;
    head.indeterminate = !head.checked && count > 0;
    const label = form.querySelector('[data-chosen]');
    label.textContent = label.dataset.chosen.replace('%', count.toLocaleString(document.documentElement.lang));
  }

  document.addEventListener('click', ({ target, shiftKey }) => {
    if (!target.matches('[data-ticks] [type="checkbox"]')) return;
    const form = target.form;
    let range = ticksOf(form);
    if (target !== form.elements.all) {
      const ends = [range.indexOf(target), range.indexOf(shiftKey && last?.isConnected ? last : target)];
      range = range.slice(Math.min(...ends), Math.max(...ends) + 1);
      form.elements.all.checked = false;
      last = target;
    }
    for (const tick of range) tick.checked = target.checked;
    show(form);
  });

  // Browsers restore ticks when one goes back.
  window.addEventListener('pageshow', () => document.querySelectorAll('[data-ticks]:has(:checked)').forEach(show));
})();
