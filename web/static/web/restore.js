// "Back" shows a list as the user left it, even if the browser did not cache the page.
// Buttons that were pressed since then show their new state.
import { language } from "./i18n.js";
import { version } from "./requests.js";

const MAX_HTML_LENGTH = 2_000_000; // characters
const MAX_SAVED_BUTTONS = 50;
const PRESSED_KEY = `pressed ${version} ${language}`;

let firstPosition; // Home resumes from here, so that it offers the waiting tweets again

const feed = () => document.getElementById("feed");
// One URL shows either tab of a members-only site's Home.
const key = () => `left ${version} ${language} ${document.body.dataset.visitor || ""} ${location.pathname}${location.search}${feed()?.dataset.tab || ""}`;
const read = (name) => JSON.parse(sessionStorage.getItem(name) || "null");

function write(name, value) {
  try {
    sessionStorage.setItem(name, JSON.stringify(value));
  } catch {
    // The storage is full. Remove all but the autosaves.
    for (const key of Object.keys(sessionStorage)) if (!key.startsWith("draft")) sessionStorage.removeItem(key);
    sessionStorage.setItem(name, JSON.stringify(value));
  }
}

function saveFeed() {
  const html = feed()?.innerHTML || "";
  const position = location.pathname === "/home" ? firstPosition : document.body.dataset.position;
  if (html && html.length <= MAX_HTML_LENGTH) write(key(), { html, top: scrollY, position });
}

export function saveButtons(id, html) {
  const others = (read(PRESSED_KEY) || []).filter(([otherId]) => otherId !== id);
  write(PRESSED_KEY, [...others, [id, html]].slice(-MAX_SAVED_BUTTONS));
}

function restoreButtons() {
  for (const [id, html] of read(PRESSED_KEY) || []) {
    for (const buttons of document.querySelectorAll(`[data-actions="${id}"]`)) buttons.outerHTML = html;
  }
  if (feed()) window.htmx?.process(feed());
}

// Runs before htmx processes the page.
export function startRestoring() {
  firstPosition = document.body.dataset.position;
  window.addEventListener("scroll", () => import("./anchoring.js").catch(() => {}), { capture: true, once: true });
  window.addEventListener("pagehide", saveFeed);
  window.addEventListener("pageshow", (event) => event.persisted && restoreButtons());
  if (performance.getEntriesByType("navigation")[0]?.type !== "back_forward") return;
  delete document.body.dataset.ticket; // used
  const savedFeed = read(key());
  if (!savedFeed || !feed()) return;
  feed().innerHTML = savedFeed.html;
  firstPosition = savedFeed.position || "";
  Object.assign(document.body.dataset, { position: firstPosition, askedAt: 0 }); // live updates resume from there
  restoreButtons();
  history.scrollRestoration = "manual";
  scrollTo(0, savedFeed.top);
}
