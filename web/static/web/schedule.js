// Scheduled times in the browser's time zone, and the choice of another zone.
const MINUTE = 60 * 1000;

const { timeZone: ownZone } = new Intl.DateTimeFormat().resolvedOptions();
const format = (when, timeZone) => when.toLocaleString(undefined, { dateStyle: "long", timeStyle: "short", timeZone });
const simplify = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").trim().toLowerCase();

// A form that was sent keeps its choice.
function suggestTime() {
  const time = document.querySelector("[data-suggested]");
  const option = time && [...time.form.elements.zone.options].find(({ value }) => value === ownZone);
  if (!option || time.value !== time.defaultValue) return;
  const when = new Date(time.dataset.suggested);
  time.value = new Date(when - when.getTimezoneOffset() * MINUTE).toISOString().slice(0, 16);
  option.selected = true;
}

// Typing a city selects its zone.
function offerSearch() {
  const city = document.getElementById("city");
  if (!city) return;
  city.hidden = false;
  city.oninput = () => {
    const [wanted, options] = [simplify(city.value), [...city.form.elements.zone.options]];
    const option = options.find(({ text }) => simplify(text).startsWith(wanted)) ?? options.find(({ text }) => simplify(text).includes(wanted));
    if (wanted && option) option.selected = true;
    document.getElementById("city-found").textContent = wanted && (option ? `Selected ${option.text}.` : "No zone has this name. Try a capital nearby.");
  };
  city.onkeydown = (event) => event.key === "Enter" && event.preventDefault();
}

// The server shows the zone that was chosen last, or UTC if it knows none.
function showZones() {
  for (const place of document.querySelectorAll("[data-zone]")) {
    const time = place.querySelector("time");
    const when = new Date(time.dateTime);
    const zone = place.dataset.zone === "UTC" ? ownZone : place.dataset.zone;
    const [chosen, own] = [format(when, zone), format(when, ownZone)];
    time.textContent = `${chosen} (${zone.replaceAll("_", " ")})`;
    if (chosen !== own) place.append(Object.assign(document.createElement("small"), { textContent: `${own} on your clock` }));
    delete place.dataset.zone;
  }
}

function start() {
  offerSearch();
  showZones();
}

suggestTime();
start();
document.addEventListener("htmx:load", start);
