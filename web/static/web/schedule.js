// Shows the suggested time in the browser's time zone. A form that was sent keeps its choice.
const MINUTE = 60 * 1000;

const time = document.querySelector("[data-suggested]");
const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
const option = time && [...time.form.elements.zone.options].find(({ value }) => value === timeZone);

if (option && time.value === time.defaultValue) {
  const when = new Date(time.dataset.suggested);
  time.value = new Date(when - when.getTimezoneOffset() * MINUTE).toISOString().slice(0, 16);
  option.selected = true;
}
