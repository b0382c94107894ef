// Changes the page when live events arrive. Nothing moves while the user reads: new tweets wait behind a button,
// and a tweet that is gone leaves its place empty.
import { conversation } from "./threads.js";
import { toast } from "./toast.js";

const MAX_WATCHED_TWEETS = 100;
const MAX_PLACED_REPLIES = 20; // more new replies reload the whole thread
const OWN_TWEET_DELAY_MS = 3000; // gives the composer time to show its tweet
const compactFormat = new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 1 });

export const topic = () => document.querySelector("[data-live]")?.dataset.live;
export const topics = () => [topic(), document.querySelector("[data-live]")?.dataset.alsoLive].filter(Boolean);
const isForTopics = (to) => topics().some((name) => to.includes(name));
const button = () => document.querySelector(".fresh");
const tweetsOf = (id) => document.querySelectorAll(`.tweet[data-id="${id}"]`);

export function watched() {
  const ids = [...document.querySelectorAll("main .tweet[data-id]")].map((tweet) => tweet.dataset.id);
  return [...new Set(ids)].slice(-MAX_WATCHED_TWEETS);
}

function showUnread(number) {
  const badge = document.getElementById("unread");
  const label = number > 99 ? "99+" : String(number);
  badge.dataset.number = number;
  badge.hidden = !number;
  badge.firstElementChild.textContent = label;
  document.title = (number ? `(${label}) ` : "") + document.title.replace(/^\(\d+\+?\) /, "");
}

export async function countUnread() {
  const response = await fetch("/notifications/unread", { headers: { "HX-Request": "true" } }).catch(() => {});
  if (response?.ok) showUnread((await response.json()).unread);
  refreshChats(); // events may have been missed
}

// Renews the cookie from which pages show the badge of Messages.
export async function askUnreadChats() {
  const response = await fetch("/messages/unread", { headers: { "HX-Request": "true" } }).catch(() => {});
  if (!response?.ok) return;
  document.getElementById("unread-messages").hidden = !(await response.json()).unread;
  document.cookie = `chats_asked=${document.body.dataset.visitor}; path=/; max-age=60; samesite=lax`;
}

function refreshChats() {
  askUnreadChats();
  document.dispatchEvent(new Event("chatted"));
}

// New items wait behind a button. A page has at most one such button, for tweets, notifications or requests.
const newItems = {
  ids: new Map(), // each entry's tweet id, so reposts of a tweet count once
  others: false, // true if there are uncounted items

  isFor: (kind) => button()?.dataset.event === kind,
  add(kind, id, tweetId = id) {
    if (!this.isFor(kind) || document.getElementById(`t${id}`)) return;
    this.ids.set(id, tweetId);
    this.show();
  },
  remove(...ids) {
    for (const id of ids) this.ids.delete(id);
    this.show();
  },
  setOthers(hasOthers) {
    this.others = hasOthers;
    this.show();
  },
  show() {
    if (!button()) return;
    const [{ noun }, number] = [button().dataset, new Set(this.ids.values()).size];
    button().hidden = !number && !this.others;
    button().querySelector("span").textContent = number ? `${number} new ${noun}${number > 1 ? "s" : ""}` : `New ${noun}s`;
  },
};

const hide = (tweet, reason) => import("./changed_tweets.js").then((module) => module.hide(tweet, reason));

// Updates a link such as "3 likes".
export function showNumber(link, number, word) {
  link.firstElementChild.textContent = number;
  link.lastChild.textContent = ` ${word}${number === 1 ? "" : "s"}`;
}

function showCount(button, number) {
  const text = button?.querySelector("span");
  if (!text) return;
  text.textContent = number ? compactFormat.format(number) : "";
  button.setAttribute("aria-label", button.getAttribute("aria-label").replace(/\d+/, number));
}

export const handlers = {
  tweet(tweet, to) {
    const { visitor } = document.body.dataset;
    const isForPage = isForTopics(to) || to.includes(`tweet:${tweet.parent_id}`);
    if (tweet.reposted_by?.username === visitor || !isForPage) return;
    const isRepeat = tweet.repeats && !tweet.parent_id; // Home may have left a reply out
    if ((tweet.side_talk || isRepeat) && topic() === "home") return;
    const add = () => newItems.add("tweet", tweet.entry_id || tweet.id, tweet.id);
    if (tweet.author?.username !== visitor) add();
    else setTimeout(add, OWN_TWEET_DELAY_MS);
  },
  tweet_edited({ id, filtered }) {
    if (tweetsOf(id).length) import("./changed_tweets.js").then(({ showEdit }) => showEdit(id, filtered));
  },
  tweet_deleted({ id }) {
    for (const tweet of tweetsOf(id)) hide(tweet, "This post was deleted.");
    const repost = document.getElementById(`t${id}`);
    if (repost) hide(repost, "This repost was undone.");
    newItems.remove(id);
  },
  counts({ id, num_likes, num_replies, num_reposts, num_quotes, poll, link_preview }) {
    if (poll) import("./polls.js").then(({ showPoll }) => showPoll(id, poll));
    if ([...tweetsOf(id)].some((tweet) => tweet.querySelector(":not(.quoted) > .link-preview")?.getAttribute("href") !== link_preview?.url)) {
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
      hide(tweet, "This post is unavailable.");
    }
  },
  muted(person) {
    if (/^(home|public|tag:.*)$/.test(topic())) handlers.hidden(person); // other pages still show muted users
  },
  notification({ id, kind, tweet }) {
    if (tweet?.conversation_id && ["mention", "reply", "quote"].includes(kind)) refreshChats();
    else if (newItems.isFor("notification") && !document.getElementById(`n${id}`)) newItems.setOthers(true);
  },
  follow_request({ user }) {
    if (user.relation.requested_by) newItems.add("request", user.id);
  },
  unread({ unread, messages = 0 }) {
    showUnread(unread - messages);
    if (newItems.isFor("notification") && unread === messages) newItems.setOthers(false); // they were read elsewhere or removed
  },
  reset(_, to) {
    delete document.getElementById("unread").dataset.number; // until the response arrives
    if (to.includes("notifications")) countUnread();
    if (!isForTopics(to)) return;
    const offer = () => newItems.setOthers(true);
    if (newItems.others || String(to) !== "home") return offer();
    import("./feed_news.js").then(async ({ hasNews }) => (await hasNews()) && offer()).catch(offer);
  },
};

// In a thread the button adds the new replies, so that open branches stay open.
function placeReplies(event) {
  if (event.target !== button() || !conversation() || newItems.others || newItems.ids.size > MAX_PLACED_REPLIES) return;
  event.preventDefault();
  const ids = [...newItems.ids.keys()];
  import("./new_replies.js")
    .then(({ showReplies }) => showReplies(ids))
    .then(() => newItems.remove(...ids), () => toast("The replies could not be loaded. Try again.", { role: "alert" }));
}

// Tweets that arrive while the button is loading stay behind the button.
export function startUpdates() {
  if (!document.cookie.split("; ").includes(`chats_asked=${document.body.dataset.visitor}`)) askUnreadChats();
  document.addEventListener("htmx:confirm", placeReplies);
  let loadedIds = [];
  document.addEventListener("htmx:beforeRequest", ({ target }) => {
    if (target.matches?.(".fresh")) loadedIds = [...newItems.ids.keys()];
  });
  document.addEventListener("htmx:afterRequest", ({ target, detail }) => {
    if (!target.matches?.(".fresh") || !detail.successful) return;
    newItems.remove(...loadedIds);
    newItems.setOthers(false);
  });
}
