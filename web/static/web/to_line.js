// The To line of a direct message, loaded when a composer shows it. The server resolves the names.
import { startCompleting } from "./complete.js";
import { gettext } from "./i18n.js";
import { addFullStop, readReason } from "./reasons.js";
import { request } from "./requests.js";

export function startToLine(form) {
  const { content, to_names: namesField, visibility } = form.elements;
  const line = form.querySelector(".to-line");
  const list = line.querySelector(".names");
  const isMessage = () => visibility.value === "mentioned";
  const alert = line.querySelector("[role=alert]");
  const isEmpty = () => isMessage() && !line.querySelector(":checked") && !namesField.value.trim();
  const setAlert = (textContent, className = "") => Object.assign(alert, { textContent, className });
  const triggerAutosave = () => form.dispatchEvent(new Event("input"));
  let movedNames = ""; // the names that were moved out of the text

  // Moves the field's leading names to the To line, and returns them. Text typed during the request is kept.
  async function moveNames(field, name) {
    const { value } = field;
    const body = new URLSearchParams({ [name]: value, answered: line.dataset.answered });
    const response = await request("/compose/recipients", { method: "POST", body }).catch(() => {});
    if (!field.value.startsWith(value) || !isMessage() || content.readOnly) return "";
    if (!response?.ok) {
      setAlert(addFullStop(readReason(response)), "error");
      return "";
    }
    const { html, rest } = await response.json();
    const names = value.slice(0, value.length - rest.length);
    field.setRangeText("", 0, names.length);
    for (const checkbox of new DOMParser().parseFromString(html, "text/html").querySelectorAll("input")) {
      if (!line.querySelector(`[value="${checkbox.value}"]`)) list.append(checkbox.parentElement);
    }
    triggerAutosave();
    return names;
  }

  async function onAudienceChange() {
    if (isEmpty() && /^\s*[@＠]/.test(content.value)) movedNames = await moveNames(content, "content");
    else if (movedNames && !isMessage()) {
      content.value = movedNames + content.value;
      movedNames = "";
      list.replaceChildren();
      triggerAutosave();
    }
  }

  for (const checkbox of list.querySelectorAll("input:not(:checked)")) checkbox.parentElement.remove();
  if (!alert.textContent) onAudienceChange(); // if the server rendered an alert, don't move names automatically
  startCompleting(namesField);
  form.addEventListener("input", () => setAlert(""));
  line.addEventListener("input", ({ target }) => {
    if (target !== namesField) {
      target.parentElement.remove();
      namesField.focus();
    } else if (/\S[\s,]$/.test(namesField.value)) moveNames(namesField, "names");
    else if (/^\w$/.test(namesField.value)) namesField.value = `@${namesField.value}`; // the "@" triggers autocompletion
  });
  namesField.addEventListener("keydown", ({ key, defaultPrevented }) => key === "Enter" && !defaultPrevented && moveNames(namesField, "names"));
  visibility.addEventListener("change", onAudienceChange);
  form.addEventListener("reset", () => {
    movedNames = "";
    setAlert("");
  });
  // If the To line is empty, fill it instead of sending, so that the author always sees the recipients first.
  form.addEventListener("htmx:confirm", async (event) => {
    if (event.target !== form || !isEmpty()) return;
    event.preventDefault();
    movedNames = await moveNames(content, "content");
    if (movedNames) setAlert(gettext("Not sent yet: check the To line."));
  });
}
