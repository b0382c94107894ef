// Stored autosaves list the values by position, with these fields last.
const LAST_FIELDS = ".more-options *, [name=poll_shows_voters]";
const fieldsOf = (container) =>
  [...container.querySelectorAll(".poll-fields [name]")].sort((a, b) => a.matches(LAST_FIELDS) - b.matches(LAST_FIELDS));
const propertyOf = (field) => (field.type === "checkbox" ? "checked" : "value");

// Returns the values for the autosave, or undefined without a poll.
export function readPoll(container) {
  const fields = fieldsOf(container);
  if (fields.some(({ type, value }) => type === "text" && value)) return fields.map((field) => field[propertyOf(field)]);
}

// Takes the result of `readPoll`. Without `values`, it removes the poll.
export function fillPoll(container, values) {
  fieldsOf(container).forEach((field, index) => {
    if (values || !field.options) field[propertyOf(field)] = values?.[index] ?? "";
  });
  container.querySelector(".polling").open = Boolean(values);
  const more = container.querySelector(".more-options");
  more.open = [...more.querySelectorAll("input")].some(({ value }) => value);
}

document.addEventListener("click", ({ target }) => {
  const { form, dataset } = target;
  if (!dataset?.fillPoll) return;
  const values = JSON.parse(dataset.fillPoll);
  fillPoll(form, values.poll_1 && fieldsOf(form).map(({ name }) => values[name]));
  form.querySelector(".polling > summary").focus();
  form.dispatchEvent(new Event("input", { bubbles: true }));
});
