// Forms are sent without a new entry in the history, so Back never shows a refused or saved form.
import { closeDialog } from "./dialog.js";
import { holdForm } from "./single_submit.js";

const SAVED_STATUS = 204;
const SIGNED_OUT_STATUS = 401;
const REFUSED_STATUS = 422;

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
