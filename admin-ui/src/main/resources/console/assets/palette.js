// Shows the first hits below the field of the search while somebody types. Enter leads to all of them, as it does without script,
// unless one was chosen by the arrow keys.
'use strict';
(() => {
  const PAUSE = 150;
  const field = document.getElementById('find');
  if (!field) return;
  const options = () => [...field.form.querySelectorAll('[role="option"]')];
  let timer = 0;
  let asking = new AbortController();

  function close() {
    clearTimeout(timer);
    asking.abort();
    field.form.querySelector('.palette')?.remove();
    field.setAttribute('aria-expanded', 'false');
    field.removeAttribute('aria-controls');
    field.removeAttribute('aria-activedescendant');
  }

  async function ask() {
    const { signal } = asking = new AbortController();
    // Without an answer there are no hits; the page of the search says why.
    const page = await fetch(`${field.dataset.hits}?q=${encodeURIComponent(field.value)}`, { signal }).then(answer => answer.text()).catch(() => '');
    if (signal.aborted) return;
    close();
    const palette = new DOMParser().parseFromString(page, 'text/html').querySelector('.palette');
    if (!palette) return;
    field.form.append(palette);
    options().forEach((option, index) => { option.id = `hit-${index}`; });
    field.setAttribute('aria-expanded', 'true');
    field.setAttribute('aria-controls', 'found-now');
  }

  function choose(chosen) {
    options().forEach(option => option.setAttribute('aria-selected', String(option === chosen)));
    if (chosen) field.setAttribute('aria-activedescendant', chosen.id); else field.removeAttribute('aria-activedescendant');
    chosen?.scrollIntoView({ block: 'nearest' });
  }

  field.setAttribute('role', 'combobox');
  field.type = 'text';
  close();
  field.addEventListener('input', () => {
    clearTimeout(timer);
    asking.abort();
    choose(undefined);
    if (field.value.trim()) timer = setTimeout(ask, PAUSE); else close();
  });
  field.addEventListener('keydown', event => {
    if (event.isComposing) return;
    const all = options();
    const at = all.findIndex(option => option.getAttribute('aria-selected') === 'true');
    if (event.key === 'ArrowDown') choose(all[at + 1]);
    else if (event.key === 'ArrowUp') choose(at < 0 ? all.at(-1) : all[at - 1]);
    else if (event.key === 'Enter' && at >= 0) all[at].click();
    else if (event.key === 'Escape') field.blur();
    else return;
    event.preventDefault();
  });
  // A click on a hit must not take the focus away first, which would close the list below the pointer.
  field.form.addEventListener('mousedown', event => { if (event.target !== field) event.preventDefault(); });
  field.addEventListener('blur', close);
})();
