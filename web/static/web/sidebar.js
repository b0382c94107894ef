// The side column starts with the panels of the previous page, so it does not pop in and costs the page's
// view nothing. This module runs before the first paint; htmx then asks for the current panels.
const panels = document.getElementById("panels");
const visitor = document.body.dataset.visitor || "";

function read() {
  try {
    const kept = JSON.parse(localStorage.getItem("panels"));
    return kept && [visitor, ""].includes(kept.visitor) ? kept.html : ""; // suggestions are personal
  } catch {
    return ""; // storage is turned off
  }
}

function keep(html) {
  try {
    localStorage.setItem("panels", JSON.stringify({ visitor, html }));
  } catch {
    // Storage is full or turned off: the next page waits for its panels.
  }
}

if (panels?.hasAttribute("hx-get")) {
  const shown = read();
  panels.innerHTML = shown;
  panels.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (target !== panels || !detail.shouldSwap) return;
    keep(detail.serverResponse);
    const isInUse = panels.matches(":focus-within");
    detail.shouldSwap = detail.serverResponse !== shown && !isInUse;
  });
} else if (panels) {
  keep(panels.innerHTML);
}
