// The messages of the open chat. The list has no gaps between the oldest loaded message and the newest.
import { gettext } from "./i18n.js";
import { outbox, timeoutSignal } from "./outbox.js";
import { request } from "./requests.js";
import { toast } from "./toast.js";
import { fetchUnreadChats, handlers } from "./updates.js";

const TIMESTAMP_GAP_MS = 15 * 60 * 1000; // after such a gap, a message shows its time: see web/display/chats.py
const MAX_CATCH_UP_PAGES = 5; // if a gap needs more pages, the older messages are dropped
const TICK_MS = 5000;
const TICKS_PER_POLL = 6;
const AUTOSCROLL_PIXELS = 80; // within this distance of its end, the list scrolls to new messages
const timeFormat = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });
const dateFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

const byId = (id) => document.getElementById(id);
const log = byId("message-list");
const scroller = log.closest(".chat"); // its direction is reversed, so `scrollTop` is 0 at its end
const newestButton = document.querySelector(".to-newest");
const revealedIds = new Set(new URLSearchParams(location.search).getAll("reveal"));
const idOf = (bubble) => BigInt(bubble.dataset.id);
const cursorOf = (page) => page.getElementById("earlier").dataset.checksum; // #earlier uses the cursor as its checksum
const isAtEnd = () => scroller.scrollTop > -AUTOSCROLL_PIXELS;
let url = byId("chat-bar").dataset.url;
let queue = Promise.resolve();
let isRefreshQueued = false;
let hasFailed = false;

export const scrollToEnd = () => (scroller.scrollTop = 0);
// Runs one job at a time, so an older response never undoes a newer one.
const enqueue = (job) => (queue = queue.catch(() => {}).then(job));

async function fetchPage(cursor) {
  const query = new URLSearchParams({ ...(cursor && { cursor }), reveal: [...revealedIds].slice(-100) });
  const response = await request(`${url}?${query}`, { signal: timeoutSignal() });
  const { emptyUrl = url } = byId("chat-bar").dataset;
  if (response.status === 404 && url !== emptyUrl) {
    url = emptyUrl; // deleting a chat's only message deletes the chat, so load the empty chat instead
    return fetchPage(cursor);
  }
  if (!response.ok) throw new Error(`no chat: ${response.status}`);
  return new DOMParser().parseFromString(await response.text(), "text/html");
}

function replaceIfChanged(element, replacement) {
  if (element.dataset.checksum === replacement.dataset.checksum) return;
  const hadFocus = element.contains(document.activeElement);
  element.replaceWith(replacement);
  activate(replacement);
  if (hadFocus) (replacement.querySelector(".plain") ?? replacement.closest(".bubble"))?.focus({ preventScroll: true });
}

function activate(element) {
  window.htmx.process(element);
  window.htmx.trigger(element, "htmx:load");
}

// Merges a page that was loaded with `cursor` into the list. Returns the new bubbles.
function merge(page, cursor) {
  const bubbles = [...page.querySelectorAll(".bubble")];
  const ids = new Set(bubbles.map(idOf));
  const fromId = BigInt(cursorOf(page) || 0);
  const oldest = log.firstElementChild;
  if (!oldest || fromId <= idOf(oldest)) replaceIfChanged(byId("earlier"), page.getElementById("earlier").cloneNode(true));
  for (const bubble of [...log.children]) {
    const id = idOf(bubble);
    if (id >= fromId && !(cursor && id >= BigInt(cursor)) && !ids.has(id)) bubble.remove();
  }
  const newBubbles = bubbles.filter(({ id }) => !byId(id));
  for (const bubble of bubbles) {
    if (newBubbles.includes(bubble)) {
      log.insertBefore(bubble, [...log.children].find((other) => idOf(other) > idOf(bubble)) ?? null);
      activate(bubble);
    } else {
      const elements = byId(bubble.id).querySelectorAll("[data-checksum]");
      bubble.querySelectorAll("[data-checksum]").forEach((element, index) => replaceIfChanged(elements[index], element));
    }
  }
  groupBubbles();
  return newBubbles;
}

// Shows the time above a message that follows a pause, and joins consecutive messages of one author.
function groupBubbles() {
  for (const bubble of log.children) {
    const previous = bubble.previousElementSibling?.dataset;
    const sentAt = new Date(bubble.dataset.at);
    const isAfterPause = !previous || sentAt - new Date(previous.at) >= TIMESTAMP_GAP_MS;
    bubble.classList.toggle("after-pause", isAfterPause);
    bubble.classList.toggle("joined", !isAfterPause && previous.author === bubble.dataset.author);
    if (!isAfterPause) continue;
    const isToday = sentAt.toDateString() === new Date().toDateString();
    const text = isToday ? gettext("Today, %(time)s", { time: timeFormat.format(sentAt) }) : dateFormat.format(sentAt);
    if (bubble.firstElementChild.textContent !== text) bubble.firstElementChild.textContent = text;
  }
}

// Loads all pages since the newest message in the list, and then merges them all at once.
async function catchUp() {
  isRefreshQueued = false;
  const startedAt = performance.now();
  const newestId = log.lastElementChild && idOf(log.lastElementChild);
  const pages = [await fetchPage()];
  const hasGap = () => newestId && BigInt(cursorOf(pages.at(-1)) || 0) > newestId;
  while (hasGap() && pages.length < MAX_CATCH_UP_PAGES) pages.push(await fetchPage(cursorOf(pages.at(-1))));
  await outbox.request; // a message that is being sent may be in these pages, and must not show twice
  const wasAtEnd = isAtEnd();
  if (hasGap()) log.replaceChildren();
  const newBubbles = pages.flatMap((page, index) => merge(page, index && cursorOf(pages[index - 1])));
  for (const id of ["chat-bar", "unreachable-notice"]) replaceIfChanged(byId(id), pages[0].getElementById(id));
  byId("newer")?.remove();
  updateUrl();
  closeNotifications();
  document.dispatchEvent(new CustomEvent("refreshed", { detail: startedAt }));
  if (wasAtEnd) scrollToEnd();
  else if (newBubbles.some((bubble) => !bubble.matches(".own"))) newestButton.hidden = false;
  if (newBubbles.length) fetchUnreadChats();
  if (newBubbles.length) refreshList();
}

// Sets the chat's canonical URL, so that a reload neither resubmits a form nor resolves usernames again.
function updateUrl() {
  url = byId("chat-bar").dataset.url;
  if (!byId("dialog").open) history.replaceState(history.state, "", url);
  document.forms.act.elements.next.value = url; // #act is the hidden form that all action buttons share
}

function closeNotifications() {
  if (!localStorage.getItem("push")) return;
  import("./push.js").then(({ closeNotificationsFor }) => closeNotificationsFor(url)).catch((error) => console.warn("push is off:", error));
}

function refreshList() {
  if (byId("chats").offsetParent) window.htmx.trigger("#chats", "outdated");
}

// Loading marks the chat as read, so a hidden tab does not refresh.
export function refresh() {
  if (document.hidden || isRefreshQueued) return;
  isRefreshQueued = true;
  enqueue(catchUp).then(() => (hasFailed = false), () => (hasFailed = true));
}

const loadPage = (cursor) => enqueue(async () => merge(await fetchPage(cursor), cursor));
const reloadMessage = ({ id }) => (byId(`t${id}`) ? loadPage(BigInt(id) + 1n).then(refreshList, () => {}) : queue.catch(() => {}));
// A remote message may get its image while the message itself is still being loaded.
const reloadEdited = (message) => queue.catch(() => {}).then(() => reloadMessage(message));
const showFailure = () => toast(gettext("That could not be loaded. Try again."), { role: "alert" });

function copy(text) {
  navigator.clipboard.writeText(text).then(() => toast(gettext("Text copied")), () => toast(gettext("The text could not be copied."), { role: "alert" }));
}

// The list cannot scroll past its end, so a menu opens downwards only if it fits.
function prepareMenu(menu) {
  if (!menu.open) return;
  const items = menu.lastElementChild;
  if (navigator.clipboard) items.querySelector("[data-text]")?.removeAttribute("hidden");
  menu.classList.add("down");
  menu.classList.toggle("down", items.getBoundingClientRect().bottom < scroller.getBoundingClientRect().bottom);
  if (items.offsetParent) items.scrollIntoView({ block: "nearest" }); // not a sheet
}

function onClick(event) {
  const { target } = event;
  const menu = target.closest(".bubble > .menu");
  if (menu) requestAnimationFrame(() => prepareMenu(menu)); // it opens after the click
  const copyButton = target.closest("[data-text]");
  if (copyButton) copy(copyButton.dataset.text);
  if (target === newestButton) scrollToEnd();
  const link = target.closest("#earlier .next, .withheld");
  if (!link) return;
  event.preventDefault();
  const query = new URL(link.href).searchParams;
  if (query.has("reveal")) revealedIds.add(query.get("reveal"));
  const neighbour = link.closest(".bubble") ?? log.firstElementChild;
  loadPage(query.get("cursor")).then(() => neighbour?.focus({ preventScroll: true }), showFailure);
}

export function startLog() {
  groupBubbles();
  if (!byId("newer")) updateUrl();
  closeNotifications();
  // After a block the messages stay, and the chat says that it is read-only.
  Object.assign(handlers, { tweet_edited: reloadEdited, counts: reloadMessage, hidden: refresh });
  handlers.tweet_deleted = ({ id }) => {
    byId(`t${id}`)?.remove();
    groupBubbles();
    refresh();
    refreshList();
  };
  document.addEventListener("click", onClick, true);
  document.addEventListener("htmx:beforeRequest", ({ target, detail }) => {
    const bubble = target.closest(".bubble");
    if (bubble) detail.xhr.addEventListener("load", () => reloadMessage(bubble.dataset));
  });
  document.addEventListener("chats-changed", refreshList);
  for (const name of ["chats-changed", "visibilitychange"]) document.addEventListener(name, refresh);
  window.addEventListener("online", refresh);
  scroller.addEventListener("scroll", () => isAtEnd() && (newestButton.hidden = true));
  // Polls, because no live event announces a message in a muted chat, from a muted user, or from another device.
  let ticks = 0;
  setInterval(() => (++ticks % TICKS_PER_POLL === 0 || hasFailed || "muted" in byId("chat-bar").dataset) && refresh(), TICK_MS);
}
