// The messages of the open chat. They always stand without a gap, from the oldest that was loaded to the newest.
import { outbox } from "./outbox.js";
import { toast } from "./toast.js";
import { askUnreadChats, handlers } from "./updates.js";

const PAUSE = 15 * 60 * 1000; // after it, a message shows its time: see web/chats.py
const MOST_PAGES = 5; // that fill a gap; after a longer one, the older messages are dropped
const TIMEOUT = 15000;
const TICK = 5000;
const SLOW_TICKS = 6;
const NEAR = 80; // pixels from the end within which the list follows new messages
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: "short" });
const calendar = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

const byId = (id) => document.getElementById(id);
const log = byId("said");
const scroller = log.closest(".chat"); // reversed, so its end is at 0
const toNewest = document.querySelector(".to-newest");
const revealed = new Set(new URLSearchParams(location.search).getAll("reveal"));
const idOf = (bubble) => BigInt(bubble.dataset.id);
const cursorOf = (page) => page.getElementById("earlier").dataset.checksum;
const isAtEnd = () => scroller.scrollTop > -NEAR;
let url = byId("chat-bar").dataset.url;
let work = Promise.resolve();
let isWaiting = false;
let hasFailed = false;

export const scrollToEnd = () => (scroller.scrollTop = 0);
// One job at a time, so an older response never undoes a newer one.
const inTurn = (job) => (work = work.catch(() => {}).then(job));

async function load(cursor) {
  const query = new URLSearchParams({ ...(cursor && { cursor }), reveal: [...revealed].slice(-100) });
  const response = await fetch(`${url}?${query}`, { headers: { "HX-Request": "true" }, signal: AbortSignal.timeout(TIMEOUT) });
  const { emptyUrl = url } = byId("chat-bar").dataset;
  if (response.status === 404 && url !== emptyUrl) {
    url = emptyUrl; // a chat ends with its last message
    return load(cursor);
  }
  if (!response.ok) throw new Error(`no chat: ${response.status}`);
  return new DOMParser().parseFromString(await response.text(), "text/html");
}

function replaceIfChanged(shown, fresh) {
  if (shown.dataset.checksum === fresh.dataset.checksum) return;
  const hadFocus = shown.contains(document.activeElement);
  shown.replaceWith(fresh);
  activate(fresh);
  if (hadFocus) (fresh.querySelector("[popovertarget]") ?? fresh.closest(".bubble"))?.focus({ preventScroll: true });
}

function activate(element) {
  window.htmx.process(element);
  window.htmx.trigger(element, "htmx:load");
}

// Makes the list agree with a page that was loaded with `cursor`. Returns the new bubbles.
function merge(page, cursor) {
  const fresh = [...page.querySelectorAll(".bubble")];
  const ids = new Set(fresh.map(idOf));
  const from = BigInt(cursorOf(page) || 0);
  const oldest = log.firstElementChild;
  if (!oldest || from <= idOf(oldest)) replaceIfChanged(byId("earlier"), page.getElementById("earlier").cloneNode(true));
  for (const bubble of [...log.children]) {
    const id = idOf(bubble);
    if (id >= from && !(cursor && id >= BigInt(cursor)) && !ids.has(id)) bubble.remove();
  }
  const added = fresh.filter(({ id }) => !byId(id));
  for (const bubble of fresh) {
    if (added.includes(bubble)) {
      log.insertBefore(bubble, [...log.children].find((other) => idOf(other) > idOf(bubble)) ?? null);
      activate(bubble);
    } else {
      const parts = byId(bubble.id).querySelectorAll("[data-checksum]");
      bubble.querySelectorAll("[data-checksum]").forEach((part, place) => replaceIfChanged(parts[place], part));
    }
  }
  arrange();
  return added;
}

// A time stands above a message after a pause, and one person's messages in a row are joined.
function arrange() {
  for (const bubble of log.children) {
    const before = bubble.previousElementSibling?.dataset;
    const sentAt = new Date(bubble.dataset.at);
    const isLater = !before || sentAt - new Date(before.at) >= PAUSE;
    bubble.classList.toggle("after-pause", isLater);
    bubble.classList.toggle("joined", !isLater && before.author === bubble.dataset.author);
    if (!isLater) continue;
    const isToday = sentAt.toDateString() === new Date().toDateString();
    const text = isToday ? `Today, ${clock.format(sentAt)}` : calendar.format(sentAt);
    if (bubble.firstElementChild.textContent !== text) bubble.firstElementChild.textContent = text;
  }
}

// Loads pages back to the newest message that is shown, and shows them all at once.
async function catchUp() {
  isWaiting = false;
  const startedAt = performance.now();
  const known = log.lastElementChild && idOf(log.lastElementChild);
  const pages = [await load()];
  const hasGap = () => known && BigInt(cursorOf(pages.at(-1)) || 0) > known;
  while (hasGap() && pages.length < MOST_PAGES) pages.push(await load(cursorOf(pages.at(-1))));
  await outbox.request; // a message that is on its way may be among them, and must not show twice
  const wasAtEnd = isAtEnd();
  if (hasGap()) log.replaceChildren();
  const added = pages.flatMap((page, place) => merge(page, place && cursorOf(pages[place - 1])));
  for (const id of ["chat-bar", "reach"]) replaceIfChanged(byId(id), pages[0].getElementById(id));
  byId("newer")?.remove();
  showUrl();
  closeNotifications();
  document.dispatchEvent(new CustomEvent("refreshed", { detail: startedAt }));
  if (wasAtEnd) scrollToEnd();
  else if (added.some((bubble) => !bubble.matches(".own"))) toNewest.hidden = false;
  if (added.length) askUnreadChats();
  if (added.length) refreshList();
}

// A reload must neither send a form again nor look up names again.
function showUrl() {
  url = byId("chat-bar").dataset.url;
  if (!byId("dialog").open) history.replaceState(history.state, "", url);
  document.forms.act.elements.next.value = url;
}

function closeNotifications() {
  if (!localStorage.getItem("push")) return;
  import("./push.js").then(({ closeShown }) => closeShown(url)).catch((error) => console.warn("push is off:", error));
}

function refreshList() {
  if (byId("chats").offsetParent) window.htmx.trigger("#chats", "outdated");
}

// Loading marks the chat as read, so a hidden tab waits.
export function refresh() {
  if (document.hidden || isWaiting) return;
  isWaiting = true;
  inTurn(catchUp).then(() => (hasFailed = false), () => (hasFailed = true));
}

const loadPage = (cursor) => inTurn(async () => merge(await load(cursor), cursor));
const reload = ({ id }) => (byId(`t${id}`) ? loadPage(BigInt(id) + 1n).then(refreshList, () => {}) : work.catch(() => {}));
const tellFailure = () => toast("That could not be loaded. Try again.");

function press(event) {
  const { target } = event;
  if (target.closest("[popover] :is(a, button)")) target.closest("[popover]").hidePopover();
  if (target === toNewest) scrollToEnd();
  const link = target.closest("#earlier .next, .withheld");
  if (!link) return;
  event.preventDefault();
  const query = new URL(link.href).searchParams;
  if (query.has("reveal")) revealed.add(query.get("reveal"));
  const neighbour = link.closest(".bubble") ?? log.firstElementChild;
  loadPage(query.get("cursor")).then(() => neighbour?.focus({ preventScroll: true }), tellFailure);
}

export function startLog() {
  arrange();
  if (!byId("newer")) showUrl();
  closeNotifications();
  // After a block the messages stay, and the chat says that it is read-only.
  Object.assign(handlers, { tweet_edited: reload, counts: reload, hidden: refresh });
  handlers.tweet_deleted = ({ id }) => {
    byId(`t${id}`)?.remove();
    arrange();
    refresh();
    refreshList();
  };
  document.addEventListener("click", press, true);
  document.addEventListener("htmx:beforeRequest", ({ target, detail }) => {
    const bubble = target.closest(".bubble");
    if (bubble) detail.xhr.addEventListener("load", () => reload(bubble.dataset));
  });
  document.addEventListener("chatted", refreshList);
  for (const name of ["chatted", "visibilitychange"]) document.addEventListener(name, refresh);
  window.addEventListener("online", refresh);
  scroller.addEventListener("scroll", () => isAtEnd() && (toNewest.hidden = true));
  // No live event announces a message in a muted chat, from a muted person, or from one's own other device.
  let ticks = 0;
  setInterval(() => (++ticks % SLOW_TICKS === 0 || hasFailed || "muted" in byId("chat-bar").dataset) && refresh(), TICK);
}
