// Shows scheduled times in the browser's time zone, and lets the user choose another zone.
const MINUTE_MS = 60 * 1000;

const { timeZone: localZone } = new Intl.DateTimeFormat().resolvedOptions();
const format = (date, timeZone) => date.toLocaleString(undefined, { dateStyle: "long", timeStyle: "short", timeZone });
const normalize = (text) => text.normalize("NFD").replace(/\p{M}/gu, "").trim().toLowerCase();

// Converts the suggested time to the browser's time zone.
function suggestTime() {
  const time = document.querySelector("[data-suggested]");
  const option = time && [...time.form.elements.zone.options].find(({ value }) => value === localZone);
  if (!option || time.value !== time.defaultValue) return;
  const date = new Date(time.dataset.suggested);
  time.value = new Date(date - date.getTimezoneOffset() * MINUTE_MS).toISOString().slice(0, 16);
  option.selected = true;
}

function startCitySearch() {
  const city = document.getElementById("city");
  if (!city) return;
  city.hidden = false;
  city.oninput = () => {
    const [query, options] = [normalize(city.value), [...city.form.elements.zone.options]];
    const option = options.find(({ text }) => normalize(text).startsWith(query)) ?? options.find(({ text }) => normalize(text).includes(query));
    if (query && option) option.selected = true;
    document.getElementById("city-found").textContent = query && (option ? `Selected ${option.text}.` : "No zone has this name. Try a capital nearby.");
  };
  city.onkeydown = (event) => event.key === "Enter" && event.preventDefault();
}

// The server shows the zone that was chosen last, or UTC by default.
function showZones() {
  for (const element of document.querySelectorAll("[data-zone]")) {
    const time = element.querySelector("time");
    const date = new Date(time.dateTime);
    const zone = element.dataset.zone === "UTC" ? localZone : element.dataset.zone;
    const [zoneTime, localTime] = [format(date, zone), format(date, localZone)];
    time.textContent = `${zoneTime} (${zone.replaceAll("_", " ")})`;
    if (zoneTime !== localTime) element.append(Object.assign(document.createElement("small"), { textContent: `${localTime} on your clock` }));
    delete element.dataset.zone;
  }
}

function start() {
  startCitySearch();
  showZones();
}

suggestTime();
start();
document.addEventListener("htmx:load", start);
