// "Back" shows a list as one left it, with the pages that were loaded, even where the browser did not
// keep the page. Buttons that were pressed meanwhile show their new state.
const MOST = 2_000_000; // characters
const MOST_PRESSED = 50;

const key = () => `left ${document.body.dataset.visitor || ""} ${location.pathname}${location.search}`;
const feed = () => document.getElementById("feed");
const read = (name) => JSON.parse(sessionStorage.getItem(name) || "null");

function write(name, value) {
  try {
    sessionStorage.setItem(name, JSON.stringify(value));
  } catch {
    // It was full. Drafts and the id of their tab stay.
    for (const key of Object.keys(sessionStorage)) if (!key.startsWith("draft")) sessionStorage.removeItem(key);
    sessionStorage.setItem(name, JSON.stringify(value));
  }
}

function keep() {
  const html = feed()?.innerHTML || "";
  if (html && html.length <= MOST) write(key(), { html, top: scrollY, position: document.body.dataset.position });
}

// The buttons of a tweet after one of them was pressed.
export function rememberButtons(id, html) {
  const others = (read("pressed") || []).filter(([other]) => other !== id);
  write("pressed", [...others, [id, html]].slice(-MOST_PRESSED));
}

function showPressed() {
  for (const [id, html] of read("pressed") || []) {
    for (const buttons of document.querySelectorAll(`[data-actions="${id}"]`)) buttons.outerHTML = html;
  }
  if (feed()) window.htmx?.process(feed());
}

// Runs before htmx looks at the page.
export function startRestoring() {
  window.addEventListener("pagehide", keep);
  window.addEventListener("pageshow", (event) => event.persisted && showPressed());
  if (performance.getEntriesByType("navigation")[0]?.type !== "back_forward") return;
  const kept = read(key());
  if (!kept || !feed()) return;
  feed().innerHTML = kept.html;
  Object.assign(document.body.dataset, { position: kept.position || "", askedAt: 0 }); // live updates go on from there
  showPressed();
  history.scrollRestoration = "manual";
  scrollTo(0, kept.top);
}
