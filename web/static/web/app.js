// The page works without scripts. These modules make it faster and add live updates.
import { hasAutosave, startAutosaves } from "./autosave.js";
import { startDialog } from "./dialog.js";
import { startForms } from "./forms.js";
import { startGalleries } from "./gallery.js";
import { startGrowing } from "./growing.js";
import { gettext } from "./i18n.js";
import { startLive } from "./live.js";
import { startMarks } from "./marks.js";
import { startRequests } from "./requests.js";
import { startRestoring } from "./restore.js";
import { startTimes } from "./times.js";
import { toast } from "./toast.js";

const features = [
  startLogOutCleanup, startRequests, startRestoring, startTimes, startMarks, startAutosaves, startDialog, startForms,
  startMenus, startNavigation, startGalleries, startGrowing, startOnDemand, startKeys, startLive, startPush,
];

for (const start of features) {
  try {
    start();
  } catch (error) {
    console.warn(`${start.name} is off:`, error);
  }
}

// These modules load at their first use.
function startOnDemand() {
  if (document.querySelector("[data-field]")) import("./returned_texts.js");
  if (document.querySelector("[data-zone]")) import("./zones.js");
  if (navigator.share) import("./share.js");
  if (hasAutosave("outbox")) import("./outbox.js"); // messages that an earlier page has not sent yet
  document.addEventListener("mousemove", () => import("./prefetch.js").catch(() => {}), { once: true });
  document.addEventListener("scroll", () => import("./floating_button.js").catch(() => {}), { once: true });
  document.addEventListener("click", (event) => {
    const link = event.target.closest("[data-view]");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.button) return;
    event.preventDefault();
    if (event.detail < 2) import("./viewer.js").then(({ openViewer }) => openViewer(link), () => location.assign(link.href));
  });
  document.addEventListener("change", ({ target }) => {
    if (target.closest("[data-purpose]")) import("./crop.js").then(({ changeProfileImage }) => changeProfileImage(target));
  });
}

// Phones never need the shortcuts. Keys that are pressed while the module loads run in their order.
function startKeys() {
  let keys, moduleLoad;
  const load = () => (moduleLoad ||= import("./keys.js").then((module) => (keys = module), () => {}));
  if (location.hash === "#searching") document.querySelector("main input[type=search]")?.focus();
  document.addEventListener("mousemove", load, { once: true });
  document.addEventListener("keydown", (event) => {
    if (event.target.matches("input, textarea, select") || event.ctrlKey || event.metaKey || event.altKey) return;
    if (keys) return keys.onKey(event);
    if (event.key === "/") event.preventDefault(); // Firefox would open its own search
    load().then(() => keys?.onKey(event));
  });
}

function startPush() {
  if (localStorage.getItem("push") || matchMedia("(display-mode: standalone)").matches) callPush("keepAlive");
}

function callPush(name) {
  import("./push.js").then((push) => push[name]()).catch((error) => console.warn("push is off:", error));
}

function closeMenu(menu) {
  menu.open = false;
  menu.firstElementChild.focus({ preventScroll: true });
}

function startMenus() {
  const closeOthers = (target) => {
    for (const menu of document.querySelectorAll("details.menu[open]")) {
      if (!menu.contains(target)) menu.open = false;
    }
  };
  // This runs before a dialog opens, so the dialog returns the focus to the summary.
  document.addEventListener("click", ({ target }) => {
    if (target.closest('details.menu > div > :is(a, button):not([formaction$="/block"])')) closeMenu(target.closest("details"));
  }, true);
  document.addEventListener("click", (event) => {
    closeOthers(event.target);
    const question = gettext("Block this person? You stop following each other, also if you unblock them later.");
    if (event.target.closest('[formaction$="/block"]') && !confirm(question)) event.preventDefault();
    const link = event.target.closest("[data-copy]");
    if (!link || !navigator.clipboard) return;
    event.preventDefault();
    navigator.clipboard.writeText(link.href).then(() => toast(gettext("Link copied")));
  });
  // Safari gives the focus of a pressed item to an ancestor, which must not close the menu before the click.
  document.addEventListener("focusin", ({ target }) => target.querySelector(".menu[open]") || closeOthers(target));
  document.addEventListener("toggle", ({ target }) => {
    if (!target.matches("details.menu")) return;
    target.classList.remove("up");
    const menuRect = target.open && target.querySelector(":scope > div").getBoundingClientRect();
    target.classList.toggle("up", menuRect && menuRect.bottom > innerHeight - 64 && menuRect.height < target.getBoundingClientRect().top);
  }, true);
  document.addEventListener("keydown", (event) => {
    const menu = event.key === "Escape" && document.querySelector("details.menu[open]");
    if (!menu) return;
    event.preventDefault(); // a dialog around the menu stays open
    closeMenu(menu);
  });
}

// The first page after a log-out clears the storage, so the next user cannot read it.
function startLogOutCleanup() {
  if (/(^|; )left=/.test(document.cookie)) {
    document.cookie = "left=; path=/; max-age=0";
    if (localStorage.getItem("push")) callPush("forget");
    localStorage.clear();
    sessionStorage.clear();
    localStorage.setItem("left", String(Date.now()));
  }
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted && Number(localStorage.getItem("left")) > performance.timeOrigin) location.reload();
  });
}

const DOUBLE_CLICK_MS = 300; // a click on text waits, because a double click selects a word
const INTERACTIVE_SELECTOR = "a, button, summary, input, textarea, select, label, .gallery, .bubble, .menu, .warning:not([open])";

// Opens a thread when its tweet is clicked, and handles the back arrow.
function startNavigation() {
  let openTimer, pointerType; // Safari's clicks lack the type
  document.addEventListener("pointerdown", (event) => {
    clearTimeout(openTimer);
    pointerType = event.pointerType;
  });
  document.addEventListener("click", (event) => {
    const tweet = event.target.closest(".tweet:not(.main-tweet), .notified-tweet");
    if (tweet && !event.target.closest(INTERACTIVE_SELECTOR) && getSelection().isCollapsed) {
      const link = tweet.querySelector("a.when");
      if (event.ctrlKey || event.metaKey) window.open(link.href);
      else if (pointerType === "touch" || !event.target.closest(".content")) link.click();
      else openTimer = setTimeout(() => link.click(), DOUBLE_CLICK_MS);
    }
    const cameFromHere = document.referrer.startsWith(`${location.origin}/`) && history.length > 1;
    if (event.target.closest("[data-back]") && cameFromHere) {
      event.preventDefault();
      history.back();
    }
  });
}
