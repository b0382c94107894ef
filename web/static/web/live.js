// The connection to live updates. Each page has one, which resumes after an interruption.
import { pageHeaders, request } from "./requests.js";
import { replyTopics, topic, topics } from "./topics.js";
import { fetchUnreadCount, handlers, watchedIds } from "./updates.js";

const MIN_BACKOFF_MS = 1000;
const MAX_BACKOFF_MS = 30000;
const STABLE_CONNECTION_MS = 60000;
const TEMPORARY_ERRORS = ["unavailable", "too_many_requests"];
const IDLE_TIMEOUT_MS = 40000; // the server sends something every 15 seconds

let socket;
let backoff = MIN_BACKOFF_MS;
let idleTimer;
const page = document.body.dataset; // `position` is the id of the last event, and the server sets its first value
let watchedJson = "";
let replies = []; // the subscriptions to replies of replies
let isRefused = false; // a reply is gone, so the page subscribes only to its own tweet

const isOpen = () => socket?.readyState === WebSocket.OPEN;

// Returns whether the page already shows the event. Updates resume from the previous page's last event.
// It allows for two seconds of clock skew between servers.
function isOnPage({ event, id, to }) {
  const isNewFollow = event === "reset" && String(to) === "home";
  const isListed = isNewFollow || ["tweet", "notification", "follow_request"].includes(event);
  return isListed && Number(id.split("-")[1]) < Number(page.askedAt) - 2000;
}

async function takeTicket() {
  const { ticket } = page;
  delete page.ticket; // valid once, for a minute
  if (ticket && performance.now() < 50000) return ticket;
  const response = await request("/ticket", { method: "POST" });
  if (response.status === 204 || response.status === 401) return; // unavailable, or signed out
  if (!response.ok) throw new Error(`no ticket: ${response.status}`);
  return (await response.json()).ticket;
}

async function connect() {
  const ticket = await takeTicket();
  if (!ticket) return;
  const scheme = location.protocol === "https:" ? "wss" : "ws";
  socket = new WebSocket(`${scheme}://${location.host}/live`, ["live", `ticket.${ticket}`]);
  const connectedAt = Date.now();
  socket.onopen = () => {
    watchedJson = JSON.stringify(watchedIds());
    replies = isRefused ? [] : replyTopics();
    const subscribe = topic() ? [...topics(), ...replies] : [];
    const resume = page.position ? { resume: page.position } : {};
    socket.send(JSON.stringify({ unsubscribe: ["home"], subscribe, watch: watchedIds(), brief: true, ...resume }));
  };
  resetIdleTimer();
  socket.onmessage = ({ data }) => {
    resetIdleTimer();
    const event = JSON.parse(data);
    if (event.event === "error" && TEMPORARY_ERRORS.includes(event.data.code)) return socket.close(); // the subscription failed
    if (event.event === "error" && replies.length) {
      isRefused = true;
      return socket.close();
    }
    page.position = event.id || page.position;
    if (isOnPage(event)) return;
    handlers[event.event]?.(event.data, event.to);
  };
  socket.onclose = () => {
    if (Date.now() - connectedAt > STABLE_CONNECTION_MS) backoff = MIN_BACKOFF_MS;
    retry();
  };
}

// Reconnects if the server is silent, because a broken connection can stay open for minutes.
function resetIdleTimer() {
  clearTimeout(idleTimer);
  idleTimer = setTimeout(() => {
    if (socket) socket.onclose = undefined;
    socket?.close();
    retry();
  }, IDLE_TIMEOUT_MS);
}

function retry() {
  clearTimeout(idleTimer);
  socket = undefined;
  setTimeout(start, backoff * (0.5 + Math.random()));
  backoff = Math.min(2 * backoff, MAX_BACKOFF_MS);
}

let isConnecting = false;

async function start() {
  if (socket || isConnecting || document.hidden) return;
  isConnecting = true;
  await connect().catch(retry);
  isConnecting = false;
}

function watch() {
  const ids = JSON.stringify(watchedIds());
  if (!isOpen() || ids === watchedJson) return;
  watchedJson = ids;
  const unsubscribe = replies;
  replies = isRefused ? [] : replyTopics();
  socket.send(JSON.stringify({ unsubscribe, subscribe: replies, watch: watchedIds() }));
}

// Lets the next page resume its live updates after this page's last event.
export function savePosition() {
  const { number } = document.getElementById("unread").dataset;
  const value = [pageHeaders["X-Visitor"], number, page.position].join(".");
  if (isOpen()) document.cookie = `live=${value}; path=/; max-age=5; samesite=lax`;
}

export function startLive() {
  if (!page.visitor) return;
  document.cookie = "live=; path=/; max-age=0";
  start();
  document.addEventListener("visibilitychange", start);
  document.addEventListener("htmx:load", watch);
  window.addEventListener("beforeunload", savePosition);
  window.addEventListener("pagehide", () => socket?.close());
  setInterval(() => isOpen() || document.hidden || fetchUnreadCount(), MAX_BACKOFF_MS);
}
