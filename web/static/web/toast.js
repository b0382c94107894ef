import { gettext } from "./i18n.js";

let currentToast;

export function toast(text, { link, label, undo, role = "status" } = {}) {
  currentToast?.remove();
  currentToast = document.createElement("p");
  currentToast.className = "toast";
  currentToast.role = role;
  currentToast.textContent = text;
  if (link) currentToast.append(" · ", Object.assign(document.createElement("a"), { href: link, textContent: label }));
  if (undo) {
    const button = Object.assign(document.createElement("button"), { textContent: gettext("Undo") });
    button.addEventListener("click", () => {
      currentToast.remove();
      undo();
    });
    currentToast.append(" · ", button);
  }
  (document.querySelector("dialog[open]") || document.body).append(currentToast);
  const element = currentToast;
  setTimeout(() => element.remove(), 5000);
}
