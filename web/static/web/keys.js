// Keyboard shortcuts. "?" lists them.
const PAGES = { h: "/home", e: "/explore", n: "/notifications", m: "/messages", l: "/lists", d: "/drafts", b: "/bookmarks", s: "/settings" };
const ON_TWEET = { l: ".like", b: ".bookmark", r: ".reply", o: ":is(.warning, .veil):not([open]) > summary, [data-view]" };
const ITEMS = "main :is(article.tweet:not(.gone), .more-replies, .notice)";
const SEARCHING = "#searching";

let waitsForPage = false;

const current = () => document.querySelector(".tweet.current");

// From the item with the focus. If the reader has scrolled away from it, to the first item in sight.
function move(step) {
  const items = [...document.querySelectorAll(ITEMS)].filter((item) => item.offsetHeight);
  const at = items.indexOf(document.activeElement.closest(ITEMS) || current());
  const next = at >= 0 && isInSight(items[at]) ? items[at + step] : items.find(isInSight) || items[0];
  if (!next) return;
  current()?.classList.remove("current");
  if (next.matches(".tweet")) next.classList.add("current");
  if (next.tabIndex < 0) next.tabIndex = -1; // makes any element focusable
  next.focus({ preventScroll: true });
  next.scrollIntoView({ block: "nearest", behavior: "instant" });
}

function isInSight(item) {
  const { top, bottom } = item.getBoundingClientRect();
  const covered = parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
  return bottom > covered + 1 && top < innerHeight;
}

// Narrow windows have no field beside the page.
function search() {
  const field = [...document.querySelectorAll("input[type=search]")].find((one) => one.offsetHeight);
  if (field) field.focus();
  else location.assign(`/explore${SEARCHING}`);
}

function openReposts() {
  const menu = current()?.querySelector("details:has(> .repost)");
  if (!menu) return;
  menu.open = true;
  menu.querySelector("button").focus();
}

function act(key) {
  if (waitsForPage) {
    waitsForPage = false;
    if (PAGES[key]) location.assign(PAGES[key]);
    return true;
  }
  if (key === "j" || key === "k") move(key === "j" ? 1 : -1);
  else if (key === "g") waitsForPage = true;
  else if (key === "/") search();
  else if (key === "n") document.querySelector("a.compose")?.click();
  else if (key === ".") document.querySelector(".fresh")?.click();
  else if (key === "?") import("./keys_help.js").then(({ showHelp }) => showHelp());
  else if (key === "Enter" && document.activeElement.matches("article:not(.focus)")) document.activeElement.querySelector("a.when, a.cover").click();
  else if (ON_TWEET[key]) current()?.querySelector(ON_TWEET[key])?.click();
  else if (key === "t") openReposts();
  else return false;
  return true;
}

// A Latin letter counts wherever the layout has it. A letter of another script counts as the US key in its place.
function readKey({ key, code, shiftKey }) {
  if (/^[a-z]$/i.test(key)) return key.toLowerCase();
  if (code === "Slash" && key === (shiftKey ? "," : ".")) return shiftKey ? "?" : "/"; // Russian has these there
  if (!/^(?!\p{Script=Latin})[\p{L}\p{M}]+$/u.test(key)) return key;
  return { Period: ".", Slash: shiftKey ? "?" : "/" }[code] || code.replace("Key", "").toLowerCase();
}

export function startKeys() {
  if (location.hash === SEARCHING) document.querySelector("main input[type=search]")?.focus();
  document.addEventListener("keydown", (event) => {
    const isTyping = event.target.matches("input, textarea, select, [contenteditable]");
    if (isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
    if (document.getElementById("dialog").open) return;
    if (act(readKey(event))) event.preventDefault();
  });
}
