// Changes the page when live events arrive. Nothing moves while one reads: new tweets wait behind a button,
// and a tweet that is gone leaves its place empty.
import { conversation } from "./threads.js";
import { showTimes } from "./times.js";
import { toast } from "./toast.js";

const MOST_WATCHED = 100;
const MOST_PLACED = 20; // replies that are loaded one by one; more load the thread anew
const OWN_PAUSE = 3000; // milliseconds in which the page shows what was written here
const short = new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 1 });

export const topic = () => document.querySelector("[data-live]")?.dataset.live;
const button = () => document.querySelector(".fresh");
const tweets = (id) => document.querySelectorAll(`.tweet[data-id="${id}"]`);

// The tweets that the page shows, the last ones if there are many.
export function watched() {
  const ids = [...document.querySelectorAll("main .tweet[data-id]")].map((tweet) => tweet.dataset.id);
  return [...new Set(ids)].slice(-MOST_WATCHED);
}

function showUnread(number) {
  const badge = document.getElementById("unread");
  const shown = number > 99 ? "99+" : String(number);
  badge.dataset.number = number;
  badge.hidden = !number;
  badge.firstElementChild.textContent = shown;
  document.title = (number ? `(${shown}) ` : "") + document.title.replace(/^\(\d+\+?\) /, "");
}

export async function countUnread() {
  const answer = await fetch("/notifications/unread", { headers: { "HX-Request": "true" } }).catch(() => {});
  if (answer?.ok) showUnread((await answer.json()).unread); // offline: the next time
  announceChats(); // events may have been missed
}

// Pages show the mark of Messages from a cookie, which this renews.
export async function askUnreadChats() {
  const answer = await fetch("/messages/unread", { headers: { "HX-Request": "true" } }).catch(() => {});
  if (!answer?.ok) return;
  document.getElementById("unread-messages").hidden = !(await answer.json()).unread;
  document.cookie = `chats_asked=${document.body.dataset.visitor}; path=/; max-age=60; samesite=lax`;
}

function announceChats() {
  askUnreadChats();
  document.dispatchEvent(new Event("chatted"));
}

// The button that loads what arrived. Each page has one at most, for tweets, notifications or requests.
const waiting = {
  ids: new Map(), // what each entry shows: a tweet counts once, however many repost it
  others: false, // some that have no number

  isFor: (kind) => button()?.dataset.event === kind,
  add(kind, id, shown = id) {
    if (!this.isFor(kind) || document.getElementById(`t${id}`)) return;
    this.ids.set(id, shown);
    this.show();
  },
  remove(...ids) {
    for (const id of ids) this.ids.delete(id);
    this.show();
  },
  setOthers(exist) {
    this.others = exist;
    this.show();
  },
  show() {
    if (!button()) return;
    const [{ noun }, number] = [button().dataset, new Set(this.ids.values()).size];
    button().hidden = !number && !this.others;
    button().querySelector("span").textContent = number ? `${number} new ${noun}${number > 1 ? "s" : ""}` : `New ${noun}s`;
  },
};

// Its place stays as large as it was.
function hide(tweet, reason) {
  if (tweet.classList.contains("gone")) return;
  if (tweet.contains(document.activeElement)) tweet.focus({ preventScroll: true });
  tweet.classList.add("gone");
  for (const video of tweet.querySelectorAll("video")) video.remove(); // it would go on playing
  tweet.append(Object.assign(document.createElement("p"), { className: "reason", textContent: reason }));
}

// A link such as "3 likes".
export function showNumber(link, number, word) {
  link.firstElementChild.textContent = number;
  link.lastChild.textContent = ` ${word}${number === 1 ? "" : "s"}`;
}

function showCount(button, number) {
  const text = button?.querySelector("span");
  if (!text) return;
  text.textContent = number ? short.format(number) : "";
  button.setAttribute("aria-label", button.getAttribute("aria-label").replace(/\d+/, number));
}

export const handlers = {
  tweet(tweet, to) {
    const { visitor } = document.body.dataset;
    const isForPage = to.includes(topic()) || to.includes(`tweet:${tweet.parent_id}`);
    if (tweet.reposted_by?.username === visitor || !isForPage) return;
    if (tweet.side_talk && topic() === "home") return;
    const add = () => waiting.add("tweet", tweet.entry_id || tweet.id, tweet.id);
    if (tweet.author?.username !== visitor) add();
    else setTimeout(add, OWN_PAUSE);
  },
  async tweet_edited({ id, filtered }) {
    if (!tweets(id).length) return;
    const answer = await fetch(`/t/${id}`, { headers: { "HX-Request": "true" } });
    if (!answer.ok) return;
    const edited = new DOMParser().parseFromString(await answer.text(), "text/html");
    for (const tweet of tweets(id)) {
      // The card comes from the thread, where other words may be muted.
      if ((filtered || tweet.querySelector(".filtered")) && !edited.querySelector(".filtered")) continue;
      for (const part of [":scope > header", ":scope > .text"]) {
        const now = edited.querySelector(".tweet").querySelector(part).cloneNode(true);
        if (tweet.matches(".focus")) now.querySelector(".when:has(time)")?.remove(); // it is below the text
        tweet.querySelector(part).replaceChildren(...now.childNodes);
      }
      showTimes(tweet);
      window.htmx.process(tweet); // the buttons of a poll
    }
  },
  tweet_deleted({ id }) {
    for (const tweet of tweets(id)) hide(tweet, "This tweet was deleted.");
    const repost = document.getElementById(`t${id}`);
    if (repost) hide(repost, "This repost was undone.");
    waiting.remove(id);
  },
  counts({ id, num_likes, num_replies, num_reposts, num_quotes, poll, link_preview }) {
    if (poll) import("./polls.js").then(({ showPoll }) => showPoll(id, poll));
    if ([...tweets(id)].some((tweet) => tweet.querySelector(":not(.quoted) > .link-preview")?.getAttribute("href") !== link_preview?.url)) {
      import("./link_previews.js").then(({ showPreview }) => showPreview(id, link_preview));
    }
    for (const link of document.querySelectorAll(`[data-stats="${id}"] a`)) {
      const { word } = link.dataset;
      const number = { like: num_likes, repost: num_reposts, quote: num_quotes }[word];
      showNumber(link, number, word);
      link.hidden = !number;
    }
    for (const actions of document.querySelectorAll(`[data-actions="${id}"]`)) {
      showCount(actions.querySelector(".reply"), num_replies);
      showCount(actions.querySelector("summary.repost"), num_reposts + num_quotes);
      showCount(actions.querySelector(".like"), num_likes);
    }
  },
  hidden({ user_id }) {
    for (const tweet of document.querySelectorAll(`.tweet[data-people~="${user_id}"]`)) {
      hide(tweet, "This tweet is unavailable.");
    }
  },
  muted(person) {
    if (/^(home|public|tag:.*)$/.test(topic())) handlers.hidden(person); // elsewhere they are still shown
  },
  notification({ id, kind, tweet }) {
    if (tweet?.conversation_id && ["mention", "reply", "quote"].includes(kind)) announceChats();
    else if (waiting.isFor("notification") && !document.getElementById(`n${id}`)) waiting.setOthers(true);
  },
  follow_request({ user }) {
    if (user.relation.requested_by) waiting.add("request", user.id);
  },
  unread({ unread, messages = 0 }) {
    showUnread(unread - messages);
    if (waiting.isFor("notification") && unread === messages) waiting.setOthers(false); // read elsewhere, or undone
  },
  reset(_, to) {
    delete document.getElementById("unread").dataset.number; // until the answer comes
    if (to.includes("notifications")) countUnread();
    if (!to.includes(topic())) return;
    const offer = () => waiting.setOthers(true);
    if (waiting.others || String(to) !== "home") return offer();
    import("./feed_news.js").then(async ({ hasNews }) => (await hasNews()) && offer()).catch(offer);
  },
};

// In a thread the button adds the new replies, so that open branches stay open.
function placeReplies(event) {
  if (event.target !== button() || !conversation() || waiting.others || waiting.ids.size > MOST_PLACED) return;
  event.preventDefault();
  const ids = [...waiting.ids.keys()];
  import("./new_replies.js")
    .then(({ showReplies }) => showReplies(ids))
    .then(() => waiting.remove(...ids), () => toast("The replies could not be loaded. Try again."));
}

// The button still offers tweets that arrive while the page loads earlier ones.
export function startUpdates() {
  if (!document.cookie.split("; ").includes(`chats_asked=${document.body.dataset.visitor}`)) askUnreadChats();
  document.addEventListener("htmx:confirm", placeReplies);
  let loaded = [];
  document.addEventListener("htmx:beforeRequest", ({ target }) => {
    if (target.matches?.(".fresh")) loaded = [...waiting.ids.keys()];
  });
  document.addEventListener("htmx:afterRequest", ({ target, detail }) => {
    if (!target.matches?.(".fresh") || !detail.successful) return;
    waiting.remove(...loaded);
    waiting.setOthers(false);
  });
}
