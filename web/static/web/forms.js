// Opens forms in the dialog.
// Forms are sent without a new entry in the history, so Back never shows a refused or saved form.
import { closeDialog, controller, showDialog } from "./dialog.js";
import { gettext } from "./i18n.js";
import { readReason } from "./reasons.js";
import { OUTDATED_STATUS, request } from "./requests.js";
import { holdForm } from "./single_submit.js";
import { toast } from "./toast.js";

const SAVED_STATUS = 204;
const SIGNED_OUT_STATUS = 401;
const REFUSED_STATUS = 422;
const CLOSE_LABEL = gettext("Close");
const LOADING_HTML = `<div class="bar"><h2 id="dialog-title">${gettext("Loading…")}</h2>
  <button class="plain" data-close aria-label="${CLOSE_LABEL}"><i class="i close" aria-hidden="true"></i></button></div>
  <div class="empty"><progress aria-labelledby="dialog-title"></progress></div>`;

async function openDialog(url) {
  const dialog = await showDialog(LOADING_HTML);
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
  const isReady = forms && (!html?.includes('class="counter') || (await composer));
  if (signal.aborted) return;
  if (html && isReady && response.ok && !response.redirected) return forms.fill(html, earlyField);
  await closeDialog();
  if (html === undefined) return toast(gettext("You seem to be offline. Try again."), { role: "alert" });
  if (response.ok || response.status === 401 || response.status === OUTDATED_STATUS) return location.assign(url);
  toast(readReason(response), { role: "alert" });
}

function urlOf(opener) {
  const { compose, composeQuote } = opener.dataset;
  if (composeQuote) return `/compose?quote=${composeQuote}`;
  return compose ? `/compose?reply=${compose}` : opener.href;
}

async function finish(form, { xhr, requestConfig }) {
  holdForm(form); // until the next page has loaded
  if (!form.closest("dialog")) return location.replace(xhr.getResponseHeader("X-Location"));
  const { finishInDialog } = await import("./dialog_forms.js"); // the dialog has loaded it
  finishInDialog(form, requestConfig.formData);
}

// The server keeps the text, and the form's own page shows it after the log-in.
async function logIn(form) {
  await closeDialog();
  location.assign(`/login?next=${encodeURIComponent(form.getAttribute("action"))}`);
}

export function startForms() {
  document.addEventListener("click", (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
    const opener = event.target.closest("[data-dialog], [data-compose], [data-compose-quote]");
    if (!opener || !document.body.dataset.visitor || !window.htmx || location.pathname === "/compose") return;
    event.preventDefault();
    opener.closest("details.menu")?.querySelector("summary").focus(); // the focus returns there
    openDialog(urlOf(opener));
  });
  document.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (!target.matches("form.form")) return;
    const { status } = detail.xhr;
    if (status === REFUSED_STATUS || status === SIGNED_OUT_STATUS) detail.isError = false; // no toast
    if (status === REFUSED_STATUS) detail.shouldSwap = true;
    else if (status === SIGNED_OUT_STATUS) logIn(target);
    else if (status === SAVED_STATUS) finish(target, detail);
  });
  document.addEventListener("htmx:load", ({ target }) => {
    if (!target.matches?.("form.form")) return;
    (target.querySelector("[aria-invalid]") || target.querySelector("[type=password], [name=votes], textarea"))?.focus();
  });
}
