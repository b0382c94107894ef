// Shows scheduled times in the browser's time zone.
import { gettext } from "./i18n.js";

export const { timeZone: localZone } = new Intl.DateTimeFormat().resolvedOptions();
const format = (date, timeZone) => date.toLocaleString(undefined, { dateStyle: "long", timeStyle: "short", timeZone });

// The server shows the zone that was chosen last, or UTC by default.
function showZones() {
  for (const element of document.querySelectorAll("[data-zone]")) {
    const time = element.querySelector("time");
    const date = new Date(time.dateTime);
    const zone = element.dataset.zone === "UTC" ? localZone : element.dataset.zone;
    const [zoneTime, localTime] = [format(date, zone), format(date, localZone)];
    time.textContent = `${zoneTime} (${zone.replaceAll("_", " ")})`;
    if (zoneTime !== localTime) element.append(Object.assign(document.createElement("small"), { textContent: gettext("%(time)s on your clock", { time: localTime }) }));
    delete element.dataset.zone;
  }
}

showZones();
document.addEventListener("htmx:load", showZones);
