let shown;

// Shows a message for a few seconds. Screen readers read it out.
export function toast(text, { link, label, undo } = {}) {
  shown?.remove();
  shown = document.createElement("p");
  shown.className = "toast";
  shown.role = "status";
  shown.textContent = text;
  if (link) shown.append(" · ", Object.assign(document.createElement("a"), { href: link, textContent: label }));
  if (undo) {
    const button = Object.assign(document.createElement("button"), { textContent: "Undo" });
    button.addEventListener("click", () => {
      shown.remove();
      undo();
    });
    shown.append(" · ", button);
  }
  (document.querySelector("dialog[open]") || document.body).append(shown);
  const own = shown;
  setTimeout(() => own.remove(), 5000);
}
