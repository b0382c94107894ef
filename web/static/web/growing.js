// Text fields grow with their text. Code that sets a text calls `growFields`.
function grow(field) {
  const { style, offsetHeight } = field;
  if (!offsetHeight) return;
  // The margin keeps the page as long as it is, so that measuring does not scroll it.
  Object.assign(style, { height: "auto", flexGrow: field.matches(".composer *") ? 0 : "", marginBottom: `${offsetHeight}px`, resize: "none" });
  const height = field.scrollHeight + field.offsetHeight - field.clientHeight;
  Object.assign(style, { height: `${height}px`, flexGrow: "", marginBottom: "" });
}

export const growFields = (root = document) => root.querySelectorAll("textarea").forEach(grow);

export function startGrowing() {
  growFields();
  for (const name of ["input", "focusin", "htmx:load"]) {
    document.addEventListener(name, ({ target }) => growFields(target.form ?? target), true);
  }
  window.addEventListener("resize", () => growFields());
}
