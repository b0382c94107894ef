// The dialog, which shows a form above the page. It has an entry in the history, so Back closes it.
import { gettext } from "./i18n.js";

const dialog = document.getElementById("dialog");
export let controller = new AbortController(); // aborts when the dialog closes
let backNavigation = Promise.resolve();
export let isGuarded = false;

// Makes the dialog ask before it closes, because text would be lost.
export const guardDialog = () => (isGuarded = true);
export const mayClose = () => !isGuarded || confirm(gettext("Discard what you typed?"));

// Resolves when the history is back at the page's entry. Going back would cancel a pending navigation.
export function closeDialog() {
  isGuarded = false;
  controller.abort();
  dialog.close();
  dialog.removeAttribute("aria-busy");
  if (history.state?.dialog) {
    history.replaceState(null, "");
    // The page restores its scroll position after the event.
    backNavigation = new Promise((resolve) => window.addEventListener("popstate", () => setTimeout(resolve), { once: true }));
    history.back();
  }
  return backNavigation;
}

export async function showDialog(html) {
  await closeDialog();
  controller = new AbortController();
  history.pushState({ dialog: true }, "");
  dialog.innerHTML = html;
  dialog.showModal();
  return dialog;
}

// A thread changes the URL without loading a page, so Back and Forward may have to load it.
function followUrl() {
  const form = document.querySelector("main [name=opened]")?.form;
  if (form?.getAttribute("action") === location.pathname.match(/^\/drafts\/\d+$/)?.[0]) return;
  import("./next_part.js").then(({ saveAndReload }) => saveAndReload(form), () => location.reload());
}

export function startDialog() {
  if (history.state?.dialog) history.replaceState(null, ""); // the page was reloaded
  dialog.tabIndex = -1;
  window.addEventListener("popstate", () => (mayClose() ? dialog.close() : history.pushState({ dialog: true }, "")));
  window.addEventListener("popstate", followUrl);
  dialog.addEventListener("close", () => dialog.open || closeDialog());
  let pressTarget; // a selection of text may end outside the dialog
  document.addEventListener("pointerdown", ({ target }) => (pressTarget = target));
  document.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
    // The second click of a double click on the opener lands on the backdrop.
    const isOnBackdrop = event.target === dialog && pressTarget === dialog && event.detail < 2;
    if (isOnBackdrop || event.target.closest("[data-close], dialog [data-cancel]")) {
      event.preventDefault();
      if (event.target.closest("[data-cancel]") || mayClose()) closeDialog();
    }
  });
}
