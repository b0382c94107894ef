// A second press would repeat a form, and cancel its first response. The admin loads this module too.
const PAUSE_MS = 10_000; // a download or a stopped request leaves the page open
let sentForm, sentAt;

export function holdForm(form) {
  [sentForm, sentAt] = [form, Date.now()];
}

window.addEventListener("submit", (event) => {
  if (event.target !== sentForm || Date.now() - sentAt > PAUSE_MS) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}, true);
window.addEventListener("submit", (event) => event.defaultPrevented || holdForm(event.target));
for (const name of ["input", "pagehide"]) window.addEventListener(name, () => holdForm());
