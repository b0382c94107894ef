// Shows in a composer why it was not sent, and marks the field, until the next input.
import { addFullStop } from "./reasons.js";

const SELECTORS_BY_FIELD = { poll: "[name=poll_1], [name=poll_2], .poll-fields [placeholder]:not(:placeholder-shown)", to: "[name=to_names]" };

function clearError(form) {
  form.querySelector(":scope > .error[role=alert]")?.remove();
  for (const field of form.querySelectorAll("[aria-invalid]")) {
    field.removeAttribute("aria-invalid");
    field.removeAttribute("aria-describedby");
  }
}

function showError(form, { reason, xhr }) {
  clearError(form);
  const id = `error-${form.dataset.autosave}`;
  const error = Object.assign(document.createElement("p"), { id, className: "field error", role: "alert", textContent: addFullStop(reason) });
  form.elements.content.after(error);
  error.scrollIntoView({ block: "nearest" });
  const name = xhr.getResponseHeader("X-Field");
  for (const field of form.querySelectorAll(SELECTORS_BY_FIELD[name] ?? `[name="${name}"]`)) {
    field.setAttribute("aria-invalid", "true");
    field.setAttribute("aria-describedby", id);
  }
}

export function startErrors(form) {
  form.addEventListener("failed", (event) => {
    if (form.closest("dialog:not([open])")) return;
    event.preventDefault();
    showError(form, event.detail);
  });
  for (const name of ["input", "htmx:beforeRequest"]) form.addEventListener(name, () => clearError(form));
}
