// The dialog, which shows a form above the page.
import { toast } from "./toast.js";

let opening = new AbortController();

async function openDialog(address) {
  if (!window.htmx) return location.assign(address);
  opening.abort(); // the last press counts
  opening = new AbortController();
  const { signal } = opening;
  const dialog = document.getElementById("dialog");
  const answer = await fetch(address, { headers: { "HX-Request": "true" }, signal }).catch(() => {});
  if (signal.aborted) return;
  if (!answer) return toast("You seem to be offline. Try again.");
  if (!answer.ok || answer.redirected) return location.assign(address);
  dialog.innerHTML = await answer.text();
  window.htmx.process(dialog);
  window.htmx.trigger(dialog, "htmx:load");
  dialog.showModal();
  const text = dialog.querySelector("textarea");
  text?.focus();
  text?.setSelectionRange(text.value.length, text.value.length);
}

export function startDialog() {
  let pressed; // a selection of text may end outside the dialog
  document.addEventListener("pointerdown", ({ target }) => (pressed = target));
  document.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
    const opener = event.target.closest("[data-compose], [data-compose-quote]");
    if (event.target.closest("[data-close]") || (event.target.id === "dialog" && pressed === event.target)) {
      event.preventDefault();
      document.getElementById("dialog").close();
    }
    if (!opener || !document.body.dataset.visitor) return;
    event.preventDefault();
    const { compose, composeQuote } = opener.dataset;
    openDialog(`/compose${composeQuote ? `?quote=${composeQuote}` : compose ? `?reply=${compose}` : ""}`);
  });
}
