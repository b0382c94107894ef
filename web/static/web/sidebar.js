// The sidebar starts with the panels of the previous page, so it does not pop in. This module runs
// before the first paint. htmx asks for new panels after five minutes, or after the visitor changed a relation.
const panels = document.getElementById("panels");
const visitor = document.body.dataset.visitor || "";
const stamp = document.documentElement.lang + document.forms.act.elements.version.value;

function read() {
  try {
    const cache = JSON.parse(localStorage.getItem("panels"));
    return [visitor, ""].includes(cache.visitor) && cache.stamp === stamp ? cache : {}; // suggestions are personal
  } catch {
    return {}; // nothing is cached, or storage is turned off
  }
}

function save(html, at = Date.now()) {
  try {
    localStorage.setItem("panels", JSON.stringify({ visitor, stamp, html, at }));
  } catch {
    // Storage is full or turned off: the next page waits for its panels.
  }
}

// Posts and likes change no suggestion.
const expire = (url) => /\/(t\/|compose)/.test(url) || save(read().html, 0);
document.addEventListener("submit", ({ target }) => expire(target.action), true);
document.addEventListener("htmx:afterRequest", ({ detail: { requestConfig: sent } }) => sent.verb === "get" || expire(sent.path));

if (panels?.hasAttribute("hx-get")) {
  const { html: cachedHtml = "", at, visitor: owner } = read();
  panels.innerHTML = cachedHtml;
  if (owner === visitor && Math.abs(Date.now() - at) < 300000) panels.removeAttribute("hx-get");
  panels.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (target !== panels || !detail.shouldSwap) return;
    save(detail.serverResponse);
    const isInUse = panels.matches(":focus-within");
    detail.shouldSwap = detail.serverResponse !== cachedHtml && !isInUse;
  });
} else if (panels) {
  save(panels.innerHTML, 0);
}
