// Unsaved text, kept for this window until the server has it, so that a lost session or a closed page loses nothing.
'use strict';
window.rosterDrafts = (() => {
  const key = name => 'roster.draft.' + name;
  const SENT = 'sent';
  const drafts = {
    read(name) { try { return JSON.parse(sessionStorage.getItem(key(name))); } catch { return null; } },
    write(name, draft) { try { sessionStorage.setItem(key(name), JSON.stringify(draft)); } catch { /* too large or not allowed */ } },
    remove(name) { try { sessionStorage.removeItem(key(name)); } catch { /* nothing kept */ } },
    sending(name) { drafts.write(SENT, { name, from: location.pathname }); },
  };
  // The page that the editor leads to says that it is done: the text has arrived.
  const sent = drafts.read(SENT);
  // Other forms show the editor under their own address.
  const from = document.referrer && new URL(document.referrer).pathname;
  const fromEditor = from === sent?.from || /\/console\/ns\/[^/]+\/editor\b/.test(from);
  if (sent && fromEditor && document.querySelector('main > .notice.done')) drafts.remove(sent.name);
  drafts.remove(SENT);
  return drafts;
})();
