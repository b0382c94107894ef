// The fields of a poll in a form, or in one part of it.
const fieldsOf = (part) => [...part.querySelectorAll(".poll-fields [name]")];
const propertyOf = (field) => (field.type === "checkbox" ? "checked" : "value");

// For the autosave; undefined without a poll.
export function readPoll(part) {
  const fields = fieldsOf(part);
  if (fields.some(({ type, value }) => type === "text" && value)) return fields.map((field) => field[propertyOf(field)]);
}

// Takes the result of `readPoll`. Without one, it removes the poll.
export function fillPoll(part, values) {
  fieldsOf(part).forEach((field, place) => {
    if (values || !field.options) field[propertyOf(field)] = values ? values[place] : "";
  });
  part.querySelector(".polling").open = Boolean(values);
}

document.addEventListener("click", ({ target }) => {
  if (!target.matches("[data-remove-poll]")) return;
  const { form } = target;
  fillPoll(form);
  form.querySelector(".polling > summary").focus();
  form.dispatchEvent(new Event("input", { bubbles: true }));
});
