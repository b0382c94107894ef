import { conversation } from "./threads.js";

const PATHS_BY_KEY = { h: "/home", e: "/explore", n: "/notifications", m: "/messages", l: "/lists", d: "/drafts", b: "/bookmarks", s: "/settings" };
const SELECTORS_BY_KEY = { l: ".like", b: ".bookmark", r: ".reply", o: ":is(.warning, .sensitive-media):not([open]) > summary, [data-view]" };
const ITEM_SELECTOR = "main :is(article.tweet:not(.gone), .more-replies, .notice)";

let awaitsPageKey = false;

const currentTweet = () => document.querySelector(".tweet.current");

// Moves on from the focused item. If that item is out of view, the first item in view gets the focus.
function moveFocus(step) {
  const items = [...document.querySelectorAll(ITEM_SELECTOR)].filter((item) => item.offsetHeight);
  const index = items.indexOf(document.activeElement.closest(ITEM_SELECTOR) || currentTweet());
  const next = index >= 0 && isInView(items[index]) ? items[index + step] : items.find(isInView) || items[0];
  if (!next) return;
  currentTweet()?.classList.remove("current");
  if (next.matches(".tweet")) next.classList.add("current");
  if (next.tabIndex < 0) next.tabIndex = -1;
  next.focus({ preventScroll: true });
  next.scrollIntoView({ block: "nearest", behavior: "instant" });
}

function isInView(item) {
  const { top, bottom } = item.getBoundingClientRect();
  const paddingTop = parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
  return bottom > paddingTop + 1 && top < innerHeight;
}

// Narrow windows have no search field in the sidebar.
function focusSearch() {
  const field = [...document.querySelectorAll("input[type=search]")].find((input) => input.offsetHeight);
  if (field) field.focus();
  else location.assign("/explore#searching"); // app.js focuses the field there
}

function openReposts() {
  const menu = currentTweet()?.querySelector("details:has(> .repost)");
  if (!menu) return;
  menu.open = true;
  menu.querySelector("button").focus();
}

// A thread has nothing to show while its button is hidden, and keeps the order of its replies.
function showNewItems() {
  document.querySelector(conversation() ? ".new-items:not([hidden])" : ".new-items")?.click();
}

function runShortcut(key) {
  if (awaitsPageKey) {
    awaitsPageKey = false;
    if (PATHS_BY_KEY[key]) location.assign(PATHS_BY_KEY[key]);
    return true;
  }
  if (key === "j" || key === "k") moveFocus(key === "j" ? 1 : -1);
  else if (key === "g") awaitsPageKey = true;
  else if (key === "/") focusSearch();
  else if (key === "n") document.querySelector("a.compose")?.click();
  else if (key === ".") showNewItems();
  else if (key === "?") import("./keys_help.js").then(({ showHelp }) => showHelp());
  else if (key === "Enter" && document.activeElement.matches("article:not(.main-tweet)")) document.activeElement.querySelector("a.when, a.cover").click();
  else if (SELECTORS_BY_KEY[key]) currentTweet()?.querySelector(SELECTORS_BY_KEY[key])?.click();
  else if (key === "t") openReposts();
  else return false;
  return true;
}

// Latin letters match by character. Other letters match by their position on a US keyboard.
function readKey({ key, code, shiftKey }) {
  if (/^[a-z]$/i.test(key)) return key.toLowerCase();
  if (code === "Slash" && key === (shiftKey ? "," : ".")) return shiftKey ? "?" : "/"; // the Russian layout
  if (!/^(?!\p{Script=Latin})[\p{L}\p{M}]+$/u.test(key)) return key;
  return { Period: ".", Slash: shiftKey ? "?" : "/" }[code] || code.replace("Key", "").toLowerCase();
}

export function onKey(event) {
  if (!document.getElementById("dialog").open && runShortcut(readKey(event))) event.preventDefault();
}
