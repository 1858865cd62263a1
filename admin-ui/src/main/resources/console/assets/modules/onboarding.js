// A double click would replace the only response that shows the new tokens.

const PAUSE_MILLIS = 10_000;
let sentAt = -Infinity;

document.getElementById('onboarding')?.addEventListener('submit', event => {
  if (event.timeStamp - sentAt < PAUSE_MILLIS) event.preventDefault();
  else sentAt = event.timeStamp;
});
window.addEventListener('pageshow', () => { sentAt = -Infinity; });
