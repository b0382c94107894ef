// The dialog, which shows a form above the page. It has an entry in the history, so Back closes it.
import { gettext } from "./i18n.js";
import { readReason } from "./reasons.js";
import { OUTDATED_STATUS, request } from "./requests.js";
import { toast } from "./toast.js";

const CLOSE_LABEL = gettext("Close");
const LOADING_HTML = `<div class="bar"><h2 id="dialog-title">${gettext("Loading…")}</h2>
  <button class="plain" data-close aria-label="${CLOSE_LABEL}"><i class="i close" aria-hidden="true"></i></button></div>
  <div class="empty"><progress aria-labelledby="dialog-title"></progress></div>`;

const dialog = document.getElementById("dialog");
let controller = new AbortController();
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
  history.pushState({ dialog: true }, "");
  dialog.innerHTML = html;
  dialog.showModal();
  return dialog;
}

async function openDialog(url) {
  await showDialog(LOADING_HTML);
  controller = new AbortController();
  const { signal } = controller;
  dialog.setAttribute("aria-busy", "true");
  // iOS opens its keyboard only for a field that gets the focus during the tap. This field also keeps early keys.
  const isForText = /^\/compose|^\/@.*\/edit$/.test(new URL(url, location).pathname);
  const earlyField = isForText && dialog.appendChild(Object.assign(document.createElement("input"), { className: "hidden", ariaLabel: gettext("Loading") }));
  (earlyField || dialog).focus(); // otherwise a typed space would press the close button

  const composer = import("./composer.js").catch(() => {}); // pages without a composer don't load it
  const formsLoad = import("./dialog_forms.js").catch(() => {});
  const response = await request(url, { signal }).catch(() => {});
  const html = await response?.text().catch(() => {});
  const forms = await formsLoad;
  const isReady = forms && (!html?.includes('class="counter"') || (await composer));
  if (signal.aborted) return;
  if (html && isReady && response.ok && !response.redirected) return forms.fill(html, earlyField);
  await closeDialog();
  if (html === undefined) return toast(gettext("You seem to be offline. Try again."), { role: "alert" });
  if (response.ok || response.status === 401 || response.status === OUTDATED_STATUS) return location.assign(url);
  toast(readReason(response), { role: "alert" });
}

// A thread changes the URL without loading a page, so Back and Forward may have to load it.
function followUrl() {
  const form = document.querySelector("main [name=opened]")?.form;
  if (form?.getAttribute("action") === location.pathname.match(/^\/drafts\/\d+$/)?.[0]) return;
  import("./next_part.js").then(({ saveAndReload }) => saveAndReload(form), () => location.reload());
}

function urlOf(opener) {
  const { compose, composeQuote } = opener.dataset;
  if (composeQuote) return `/compose?quote=${composeQuote}`;
  return compose ? `/compose?reply=${compose}` : opener.href;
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
    const opener = event.target.closest("[data-dialog], [data-compose], [data-compose-quote]");
    if (!opener || !document.body.dataset.visitor || !window.htmx || location.pathname === "/compose") return;
    event.preventDefault();
    opener.closest("details.menu")?.querySelector("summary").focus(); // the focus returns there
    openDialog(urlOf(opener));
  });
}
