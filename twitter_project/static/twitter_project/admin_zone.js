// Tells the server the reader's time zone. A page with a field for a time keeps the zone that it was
// rendered in, because the server reads the field in the cookie's zone.
if (!document.querySelector("[type=datetime-local]")) {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const { path } = document.querySelector("script[data-path]").dataset;
  document.cookie = `admin_zone=${timeZone}; path=${path}; max-age=${365 * 24 * 3600}; samesite=lax`;
}
