// Marks the link on which the mouse button goes down. The browser prefetches it if prefetch_rules.json allows that,
// and discards the response with the mark. So only this press uses the response, and no write comes in between.
import { tellNextPage } from "./live.js";

let pressed;

function discard() {
  pressed?.removeAttribute("data-pressed");
  pressed = undefined;
}

// A touch may begin a scroll, and other buttons and keys don't open the link in this tab.
const isPlain = (event) =>
  event.pointerType === "mouse" && !(event.button || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey);

document.addEventListener("pointerdown", (event) => {
  if (pressed) return discard(); // a new mark in the same moment could keep the old response
  const link = event.target.closest("a[href]");
  if (!link || !isPlain(event) || link.pathname === location.pathname) return;
  if (document.body.dataset.visitor) tellNextPage();
  pressed = link;
  link.setAttribute("data-pressed", "");
});
window.addEventListener("click", (event) => {
  if (event.defaultPrevented || !isPlain(event) || !pressed?.contains(event.target)) discard();
});
for (const name of ["pointercancel", "keydown", "blur", "pagehide"]) window.addEventListener(name, discard);
