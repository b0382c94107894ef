// The side column starts with the panels of the previous page, so it does not pop in. This module runs
// before the first paint. htmx asks for new panels after two minutes, or after the visitor changed something.
const panels = document.getElementById("panels");
const visitor = document.body.dataset.visitor || "";

function read() {
  try {
    const kept = JSON.parse(localStorage.getItem("panels"));
    return [visitor, ""].includes(kept.visitor) ? kept : {}; // suggestions are personal
  } catch {
    return {}; // there are none, or storage is turned off
  }
}

function keep(html, at = Date.now()) {
  try {
    localStorage.setItem("panels", JSON.stringify({ visitor, html, at }));
  } catch {
    // Storage is full or turned off: the next page waits for its panels.
  }
}

const expire = () => keep(read().html, 0);
document.addEventListener("submit", expire, true);
document.addEventListener("htmx:afterRequest", ({ detail }) => detail.requestConfig.verb === "get" || expire());

if (panels?.hasAttribute("hx-get")) {
  const { html: shown = "", at, visitor: owner } = read();
  panels.innerHTML = shown;
  if (owner === visitor && Math.abs(Date.now() - at) < 120000) panels.removeAttribute("hx-get");
  panels.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (target !== panels || !detail.shouldSwap) return;
    keep(detail.serverResponse);
    const isInUse = panels.matches(":focus-within");
    detail.shouldSwap = detail.serverResponse !== shown && !isInUse;
  });
} else if (panels) {
  keep(panels.innerHTML, 0);
}
