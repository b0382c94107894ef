// Marks the link on which the mouse button goes down. The browser prefetches it if prefetch_rules.json allows that,
// and discards the response when the mark is removed. The response is therefore used only for this click,
// and no other action of the user can make it stale.
import { savePosition } from "./live.js";

let pressedLink;

function discard() {
  pressedLink?.removeAttribute("data-pressed");
  pressedLink = undefined;
}

// A touch may begin a scroll, and other buttons and keys don't open the link in this tab.
const isPlainClick = (event) =>
  event.pointerType === "mouse" && !(event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);

document.addEventListener("pointerdown", (event) => {
  if (pressedLink) return discard(); // marking a link again at once could make the browser reuse the old response
  const link = event.target.closest("a[href]");
  if (!link || !isPlainClick(event) || link.pathname === location.pathname) return;
  if (document.body.dataset.visitor) savePosition();
  pressedLink = link;
  link.setAttribute("data-pressed", "");
});
window.addEventListener("click", (event) => {
  if (event.defaultPrevented || !isPlainClick(event) || !pressedLink?.contains(event.target)) discard();
});
for (const name of ["pointercancel", "keydown", "blur", "pagehide"]) window.addEventListener(name, discard);
