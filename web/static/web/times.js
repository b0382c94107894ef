// Replaces dates by ages, such as "5m", in the reader's language and time zone.
const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const exact = new Intl.DateTimeFormat(undefined, { dateStyle: "long", timeStyle: "short" });
const thisYear = new Intl.DateTimeFormat(undefined, { day: "numeric", month: "short" });
const earlier = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });

function age(when) {
  const seconds = Math.max(0, (Date.now() - when) / 1000);
  if (seconds < MINUTE) return "now";
  if (seconds < HOUR) return `${Math.floor(seconds / MINUTE)}m`;
  if (seconds < DAY) return `${Math.floor(seconds / HOUR)}h`;
  if (seconds < 7 * DAY) return `${Math.floor(seconds / DAY)}d`;
  return (when.getFullYear() === new Date().getFullYear() ? thisYear : earlier).format(when);
}

function left(when) {
  const seconds = (when - Date.now()) / 1000;
  const [size, unit] = seconds >= 2 * DAY ? [DAY, "day"] : seconds >= HOUR ? [HOUR, "hour"] : [MINUTE, "minute"];
  return new Intl.RelativeTimeFormat("en").format(Math.max(1, Math.round(seconds / size)), unit);
}

export function showTimes(root) {
  for (const time of root.querySelectorAll("time[datetime]:not(.zoned > *)")) {
    const when = new Date(time.dateTime);
    const format = time.closest(".exact") ? exact : time.closest(".day") && earlier;
    time.textContent = format ? format.format(when) : time.closest(".until") ? left(when) : age(when);
    time.title = exact.format(when);
  }
}

export function startTimes() {
  document.cookie = `browser_zone=${exact.resolvedOptions().timeZone}; path=/explore; max-age=${30 * DAY}; samesite=lax`;
  showTimes(document);
  document.addEventListener("htmx:load", (event) => showTimes(event.target));
  setInterval(() => document.hidden || showTimes(document), MINUTE * 1000);
}
