import { gettext } from "./i18n.js";

// Returns why a request failed. It takes a response of `fetch`, or an XMLHttpRequest.
export function readReason(response, fallback = gettext("That did not work. Try again.")) {
  const reason = response?.headers?.get("X-Reason") ?? response?.getResponseHeader?.("X-Reason");
  return reason ? decodeURIComponent(reason) : fallback;
}

// The server's reasons have no full stop.
export const addFullStop = (reason) => reason.replace(/\.?$/, ".");

export const describeRetry = (status) => (status ? gettext("The site is busy. Trying again…") : gettext("No connection. Trying again…"));
