// The To line of a direct message, loaded when a composer shows it. The server decides whom a name means.
import { startCompleting } from "./complete.js";

export function startToLine(form) {
  const { content, to_names: typed, visibility } = form.elements;
  const line = form.querySelector(".to-line");
  const list = line.querySelector(".names");
  const isMessage = () => visibility.value === "mentioned";
  const alert = line.querySelector("[role=alert]");
  const isEmpty = () => isMessage() && !line.querySelector(":checked") && !typed.value.trim();
  const tell = (textContent, className = "") => Object.assign(alert, { textContent, className });
  const keep = () => form.dispatchEvent(new Event("input"));
  let taken = ""; // the names that have left the text

  // Moves the names that begin the field to the line, and returns them. What was typed meanwhile stays.
  async function take(field, name) {
    const { value } = field;
    const body = new URLSearchParams({ [name]: value, answered: line.dataset.answered });
    const answer = await fetch("/compose/recipients", { method: "POST", headers: { "HX-Request": "true" }, body }).catch(() => {});
    if (!field.value.startsWith(value) || !isMessage() || content.readOnly) return "";
    if (!answer?.ok) {
      tell(`${decodeURIComponent(answer?.headers.get("X-Reason") || "That did not work. Try again")}.`, "error");
      return "";
    }
    const { html, rest } = await answer.json();
    const names = value.slice(0, value.length - rest.length);
    field.setRangeText("", 0, names.length);
    for (const added of new DOMParser().parseFromString(html, "text/html").querySelectorAll("input")) {
      if (!line.querySelector(`[value="${added.value}"]`)) list.append(added.parentElement);
    }
    keep();
    return names;
  }

  async function followAudience() {
    if (isEmpty() && /^\s*[@＠]/.test(content.value)) taken = await take(content, "content");
    else if (taken && !isMessage()) {
      content.value = taken + content.value;
      taken = "";
      list.replaceChildren();
      keep();
    }
  }

  for (const removed of list.querySelectorAll("input:not(:checked)")) removed.parentElement.remove();
  if (!alert.textContent) followAudience(); // else the author must decide
  startCompleting(typed);
  form.addEventListener("input", () => tell(""));
  line.addEventListener("input", ({ target }) => {
    if (target !== typed) {
      target.parentElement.remove();
      typed.focus();
    } else if (/\S[\s,]$/.test(typed.value)) take(typed, "names");
    else if (/^\w$/.test(typed.value)) typed.value = `@${typed.value}`; // for the suggestions
  });
  typed.addEventListener("keydown", ({ key, defaultPrevented }) => key === "Enter" && !defaultPrevented && take(typed, "names"));
  visibility.addEventListener("change", followAudience);
  form.addEventListener("reset", () => {
    taken = "";
    tell("");
  });
  // Nothing is sent to names that the line has not shown.
  form.addEventListener("htmx:confirm", async (event) => {
    if (event.target !== form || !isEmpty()) return;
    event.preventDefault();
    taken = await take(content, "content");
    if (taken) tell("Not sent yet: check the To line.");
  });
}
