// The dialog, which shows a form above the page. It has an entry in the history, so Back closes it.
import { toast } from "./toast.js";

const LOADING = `<div class="bar"><h2 id="dialog-title">Loading…</h2>
  <button class="plain" data-close aria-label="Close"><i class="i close" aria-hidden="true"></i></button></div>
  <div class="empty"><progress aria-labelledby="dialog-title"></progress></div>`;

const dialog = document.getElementById("dialog");
let loading = new AbortController();
let leaving = Promise.resolve();
let isGuarded = false;

// From now on, closing the dialog would lose a text.
export const guardDialog = () => (isGuarded = true);
const mayClose = () => !isGuarded || confirm("Discard what you typed?");

// Resolves when the history is back at the page's entry. That step would cancel an earlier navigation.
export function closeDialog() {
  isGuarded = false;
  loading.abort();
  dialog.close();
  dialog.removeAttribute("aria-busy");
  if (history.state?.dialog) {
    history.replaceState(null, "");
    // The page scrolls back after the event.
    leaving = new Promise((resolve) => window.addEventListener("popstate", () => setTimeout(resolve), { once: true }));
    history.back();
  }
  return leaving;
}

export async function showDialog(html) {
  await closeDialog();
  history.pushState({ dialog: true }, "");
  dialog.innerHTML = html;
  dialog.showModal();
  return dialog;
}

async function openDialog(address) {
  await showDialog(LOADING);
  loading = new AbortController();
  const { signal } = loading;
  dialog.setAttribute("aria-busy", "true");
  dialog.focus(); // on the close button, a space that is typed early would press it

  const composer = import("./composer.js").catch(() => {}); // pages without a composer don't load it
  const forms = import("./dialog_forms.js").catch(() => {});
  const answer = await fetch(address, { headers: { "HX-Request": "true" }, signal }).catch(() => {});
  const html = await answer?.text().catch(() => {});
  const isReady = (await forms) && (!html?.includes('class="counter"') || (await composer));
  if (signal.aborted) return;
  if (html && isReady && answer.ok && !answer.redirected) return fill(html);
  await closeDialog();
  if (html === undefined) toast("You seem to be offline. Try again.");
  else location.assign(address); // the page says what is wrong
}

function fill(html) {
  dialog.innerHTML = html;
  dialog.removeAttribute("aria-busy");
  window.htmx.process(dialog);
  window.htmx.trigger(dialog, "htmx:load");
  const first = dialog.querySelector("textarea, .field input, [data-cancel]");
  first?.focus();
  if (first?.matches("textarea")) first.setSelectionRange(first.value.length, first.value.length);
}

function addressOf(opener) {
  const { compose, composeQuote } = opener.dataset;
  if (composeQuote) return `/compose?quote=${composeQuote}`;
  return compose ? `/compose?reply=${compose}` : opener.href;
}

export function startDialog() {
  if (history.state?.dialog) history.replaceState(null, ""); // the page was reloaded
  dialog.tabIndex = -1;
  window.addEventListener("popstate", () => (mayClose() ? dialog.close() : history.pushState({ dialog: true }, "")));
  window.addEventListener("beforeunload", (event) => isGuarded && event.preventDefault());
  // Browsers don't let a page refuse a second "cancel" in a row, but they let it refuse the key.
  for (const name of ["keydown", "cancel"]) {
    dialog.addEventListener(name, (event) => {
      if (!isGuarded || event.defaultPrevented || event.isComposing || (name === "keydown" && event.key !== "Escape")) return;
      event.preventDefault();
      if (mayClose()) closeDialog();
    });
  }
  dialog.addEventListener("close", () => dialog.open || closeDialog());
  let pressed; // a selection of text may end outside the dialog
  document.addEventListener("pointerdown", ({ target }) => (pressed = target));
  document.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
    // The second click of a double click on the opener lands beside the dialog.
    const isBeside = event.target === dialog && pressed === dialog && event.detail < 2;
    if (isBeside || event.target.closest("[data-close], dialog [data-cancel]")) {
      event.preventDefault();
      if (event.target.closest("[data-cancel]") || mayClose()) closeDialog();
    }
    const opener = event.target.closest("[data-dialog], [data-compose], [data-compose-quote]");
    if (!opener || !document.body.dataset.visitor || !window.htmx || location.pathname === "/compose") return;
    event.preventDefault();
    opener.closest("details.menu")?.querySelector("summary").focus(); // the focus returns there
    openDialog(addressOf(opener));
  });
}
