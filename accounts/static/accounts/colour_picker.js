// Adds the browser's colour picker. The text field stays, because a picker cannot be left empty.
const field = document.querySelector("[data-colour]");
const picker = Object.assign(document.createElement("input"), { type: "color", ariaLabel: field.dataset.colour });

function updatePicker() {
  picker.value = /^#[0-9a-f]{6}$/i.test(field.value) ? field.value : field.placeholder;
}

field.addEventListener("input", updatePicker);
picker.addEventListener("input", () => (field.value = picker.value));
updatePicker();
field.before(picker);
