// Suggests a time in the browser's time zone, and lets the user choose another zone.
import { gettext } from "./i18n.js";
import { localZone } from "./zones.js";

const MINUTE_MS = 60 * 1000;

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
    document.getElementById("city-found").textContent = query && (option ? gettext("Selected %(zone)s.", { zone: option.text }) : gettext("No zone has this name. Try a capital nearby."));
  };
  city.onkeydown = (event) => event.key === "Enter" && event.preventDefault();
}

suggestTime();
startCitySearch();
document.addEventListener("htmx:load", startCitySearch);
