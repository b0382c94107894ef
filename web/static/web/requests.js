// Requests name the page's version. An outdated page reloads.
export const OUTDATED_STATUS = 412;
export const pageHeaders = { "HX-Request": "true", ...JSON.parse(document.body.getAttribute("hx-headers")) };
export const version = pageHeaders["X-Page-Version"];

export let isLeaving;
let hasInput, timer;

export const request = (url, options) => fetch(url, { ...options, headers: pageHeaders }).then(reloadIfOutdated);

export function reloadIfOutdated(response) {
  if (response.status === OUTDATED_STATUS) timer ||= setInterval(reloadIfIdle, 500);
  return response;
}

// A form without an autosave stays until it is sent.
function reloadIfIdle() {
  const isTyping = !document.hidden && document.querySelector("textarea:focus, input:focus")?.value;
  if (isLeaving || hasInput || isTyping || document.querySelector("[data-irreplaceable], dialog[open], [data-state=working], .htmx-request")) return;
  if (sessionStorage.getItem(version) && performance.getEntriesByType("navigation")[0]?.type === "reload") return; // no loop
  sessionStorage.setItem(version, "reloaded");
  isLeaving = true;
  location.reload();
}

export function startRequests() {
  document.addEventListener("input", ({ target }) => (hasInput ||= !target.closest("[data-autosave], dialog")));
  document.addEventListener("htmx:beforeOnLoad", ({ detail }) => (isLeaving ||= reloadIfOutdated(detail.xhr).getResponseHeader("HX-Redirect")));
  window.addEventListener("pageshow", () => (isLeaving = false));
  window.addEventListener("beforeunload", (event) => {
    timer = clearInterval(timer); // a reload would cancel this navigation
    if (isLeaving) event.stopImmediatePropagation(); // nothing is lost, so nothing warns
  }, true);
}
