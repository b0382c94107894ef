// Moves the texts of a form that was refused after an upgrade back into their fields. web/outdated_pages.py sends them.
for (const copy of document.querySelectorAll("#messages [data-field]")) {
  const field = [...document.getElementsByName(copy.dataset.field)].find(({ type }) => !/hidden|checkbox|radio/.test(type));
  if (!field) continue;
  field.value = copy.value;
  field.dispatchEvent(new Event("input", { bubbles: true }));
  copy.parentElement.remove();
}
