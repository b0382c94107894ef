// The connection to live updates. Each page has one, which resumes after an interruption.
import { replyTopics } from "./threads.js";
import { countUnread, handlers, startUpdates, topic, watched } from "./updates.js";

const FIRST_PAUSE = 1000;
const LONGEST_PAUSE = 30000;
const LASTING = 60000;
const TEMPORARY = ["unavailable", "too_many_requests"]; // codes of errors
const LONGEST_SILENCE = 40000; // the server sends something every 15 seconds

let socket;
let pause = FIRST_PAUSE;
let silence; // a timer
const page = document.body.dataset; // `position` is the id of the last event, first of the page itself
let watching = "";
let replies = []; // the subscriptions to replies of replies
let isRefused = false; // one of those replies is gone, so the page follows its own tweet alone

const sender = JSON.parse(document.body.getAttribute("hx-headers") || "{}");
const isOpen = () => socket?.readyState === WebSocket.OPEN;

// The page shows what came before it, although its updates begin with the last event of the page before.
// Clocks of servers may differ by two seconds.
function isOnPage({ event, id, to }) {
  const isNewFollow = event === "reset" && String(to) === "home";
  const isListed = isNewFollow || ["tweet", "notification", "follow_request"].includes(event);
  return isListed && Number(id.split("-")[1]) < Number(page.askedAt) - 2000;
}

async function connect() {
  const answer = await fetch("/ticket", { method: "POST", headers: { ...sender, "HX-Request": "true" } });
  if (answer.status === 204 || answer.status === 401) return; // no live updates here, or signed out
  if (!answer.ok) throw new Error(`no ticket: ${answer.status}`);
  const { ticket } = await answer.json();
  const scheme = location.protocol === "https:" ? "wss" : "ws";
  socket = new WebSocket(`${scheme}://${location.host}/live`, ["live", `ticket.${ticket}`]);
  const since = Date.now();
  socket.onopen = () => {
    watching = JSON.stringify(watched());
    replies = isRefused ? [] : replyTopics();
    const subscribe = topic() ? [topic(), ...replies] : [];
    const resume = page.position ? { resume: page.position } : {};
    socket.send(JSON.stringify({ unsubscribe: ["home"], subscribe, watch: watched(), ...resume }));
  };
  expectMore();
  socket.onmessage = ({ data }) => {
    expectMore();
    const event = JSON.parse(data);
    if (event.event === "error" && TEMPORARY.includes(event.data.code)) return socket.close(); // not subscribed
    if (event.event === "error" && replies.length) {
      isRefused = true;
      return socket.close();
    }
    page.position = event.id || page.position;
    if (isOnPage(event)) return;
    handlers[event.event]?.(event.data, event.to);
  };
  socket.onclose = () => {
    if (Date.now() - since > LASTING) pause = FIRST_PAUSE;
    retry();
  };
}

// A connection that broke unnoticed, as in a laptop that slept, stays open for minutes.
function expectMore() {
  clearTimeout(silence);
  silence = setTimeout(() => {
    if (socket) socket.onclose = undefined;
    socket?.close();
    retry();
  }, LONGEST_SILENCE);
}

function retry() {
  clearTimeout(silence);
  socket = undefined;
  setTimeout(start, pause * (0.5 + Math.random()));
  pause = Math.min(2 * pause, LONGEST_PAUSE);
}

let isConnecting = false;

async function start() {
  if (socket || isConnecting || document.hidden) return;
  isConnecting = true;
  await connect().catch(retry);
  isConnecting = false;
}

function watch() {
  const ids = JSON.stringify(watched());
  if (!isOpen() || ids === watching) return;
  watching = ids;
  const unsubscribe = replies;
  replies = isRefused ? [] : replyTopics();
  socket.send(JSON.stringify({ unsubscribe, subscribe: replies, watch: watched() }));
}

// The next page continues from here: its live updates begin after the last event of this one.
export function tellNextPage() {
  const { number } = document.getElementById("unread").dataset;
  const told = [sender["X-Visitor"], number, page.position].join(".");
  if (isOpen()) document.cookie = `live=${told}; path=/; max-age=5; samesite=lax`;
}

export function startLive() {
  if (!page.visitor) return;
  document.cookie = "live=; path=/; max-age=0"; // it was for this page alone
  startUpdates();
  start();
  document.addEventListener("visibilitychange", start);
  document.addEventListener("htmx:load", watch);
  window.addEventListener("beforeunload", tellNextPage);
  window.addEventListener("pagehide", () => socket?.close());
  setInterval(() => isOpen() || document.hidden || countUnread(), LONGEST_PAUSE);
}
