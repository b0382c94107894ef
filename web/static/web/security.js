// A second press would cancel the first response, which has the only copy of the recovery codes.
const PAUSE_MS = 10_000;
let sentAt = -Infinity;

document.addEventListener("submit", (event) => {
  if (event.defaultPrevented || !event.target.matches(".security")) return;
  if (event.timeStamp - sentAt < PAUSE_MS) event.preventDefault();
  else sentAt = event.timeStamp;
});

// A reload would send the form again, and replace the codes that the user has just saved.
if (document.getElementById("codes")) history.replaceState(history.state, "", "/settings/security");
