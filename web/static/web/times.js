// Replaces dates by ages, such as "5m", in the page's language. Dates follow the browser.
import { language, pgettext } from "./i18n.js";

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const exactFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "long", timeStyle: "short" });
const dayFormat = new Intl.DateTimeFormat(undefined, { day: "numeric", month: "short" });
const dateFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });

function formatAge(date) {
  const seconds = Math.max(0, (Date.now() - date) / 1000);
  if (seconds < MINUTE) return pgettext("age", "now");
  if (seconds < HOUR) return pgettext("age in minutes", "%(num)sm", { num: Math.floor(seconds / MINUTE) });
  if (seconds < DAY) return pgettext("age in hours", "%(num)sh", { num: Math.floor(seconds / HOUR) });
  if (seconds < 7 * DAY) return pgettext("age in days", "%(num)sd", { num: Math.floor(seconds / DAY) });
  return (date.getFullYear() === new Date().getFullYear() ? dayFormat : dateFormat).format(date);
}

function formatTimeLeft(date) {
  const seconds = (date - Date.now()) / 1000;
  const [size, unit] = seconds >= 2 * DAY ? [DAY, "day"] : seconds >= HOUR ? [HOUR, "hour"] : [MINUTE, "minute"];
  return new Intl.RelativeTimeFormat(language).format(Math.max(1, Math.round(seconds / size)), unit);
}

export function formatTimes(root) {
  for (const time of root.querySelectorAll("time[datetime]:not(.zoned > *)")) {
    const date = new Date(time.dateTime);
    const format = time.closest(".exact") ? exactFormat : time.closest(".day") && dateFormat;
    time.textContent = format ? format.format(date) : time.closest(".until") ? formatTimeLeft(date) : formatAge(date);
    time.title = exactFormat.format(date);
  }
}

export function startTimes() {
  document.cookie = `browser_zone=${exactFormat.resolvedOptions().timeZone}; path=/explore; max-age=${30 * DAY}; samesite=lax`;
  formatTimes(document);
  document.addEventListener("htmx:load", (event) => formatTimes(event.target));
  setInterval(() => document.hidden || formatTimes(document), MINUTE * 1000);
}
