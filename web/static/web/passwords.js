// Lets people see the password that they type. Without this script, the buttons stay hidden.
import { gettext } from "./i18n.js";

const inputOf = (button) => button.parentElement.querySelector("input");

function setRevealed(button, isRevealed) {
  inputOf(button).type = isRevealed ? "text" : "password";
  button.firstElementChild.textContent = isRevealed ? gettext("Hide") : gettext("Show");
  button.hidden = false;
}

function maskAll(root) {
  for (const button of root.querySelectorAll("[data-reveal]")) setRevealed(button, false);
}

document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-reveal]");
  if (button) setRevealed(button, inputOf(button).type === "password");
});
// The field keeps the focus, so that a phone's keyboard stays open.
document.addEventListener("mousedown", (event) => {
  if (event.target.closest("[data-reveal]")) event.preventDefault();
});
// A browser may save the value of a text field, and suggest it to the next person.
document.addEventListener("submit", ({ target }) => maskAll(target), true);
window.addEventListener("pagehide", () => maskAll(document));
document.addEventListener("htmx:load", ({ target }) => maskAll(target));
maskAll(document);
