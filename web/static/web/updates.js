// Changes the page when live events arrive. Nothing moves while the user reads: new tweets wait behind a button,
// and a tweet that is gone leaves its place empty.
import { gettext } from "./i18n.js";
import { request } from "./requests.js";
import { topic } from "./topics.js";

const MAX_WATCHED_TWEETS = 100;

const tweetsOf = (id) => document.querySelectorAll(`.tweet[data-id="${id}"]`);

export function watchedIds() {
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

export async function fetchUnreadCount() {
  const response = await request("/notifications/unread").catch(() => {});
  if (response?.ok) showUnread((await response.json()).unread);
  refreshChats(); // events may have been missed
}

// Renews the cookie from which pages show the badge of Messages.
export async function fetchUnreadChats() {
  const response = await request("/messages/unread").catch(() => {});
  if (response?.ok) document.getElementById("unread-messages").hidden = !(await response.json()).unread;
}

function refreshChats() {
  fetchUnreadChats();
  document.dispatchEvent(new Event("chats-changed"));
}

// These modules load at the first event that needs them. One promise for each keeps the events in order.
let countsLoad, newItemsLoad;
const withCounts = (use) => (countsLoad ||= import("./counts.js")).then(use, () => {});
const tellNewItems = (name, ...values) =>
  document.querySelector(".new-items") && (newItemsLoad ||= import("./new_items.js")).then((module) => module[name](...values), () => {});

const hide = (tweet, reason) => import("./changed_tweets.js").then((module) => module.hide(tweet, reason));
export const showNumber = (link, number, word) => withCounts((counts) => counts.showNumber(link, number, word));

export const handlers = {
  tweet: (tweet, to) => tellNewItems("onTweet", tweet, to),
  tweet_edited({ id, filtered }) {
    if (tweetsOf(id).length) import("./changed_tweets.js").then(({ showEdit }) => showEdit(id, filtered));
  },
  tweet_deleted({ id }) {
    for (const tweet of tweetsOf(id)) hide(tweet, gettext("This post was deleted."));
    const repost = document.getElementById(`t${id}`);
    if (repost && repost.dataset.id !== id) hide(repost, gettext("This repost was undone."));
    tellNewItems("onDeleted", id);
  },
  counts: (tweet) => withCounts(({ showCounts }) => showCounts(tweet)),
  hidden({ user_id }) {
    for (const tweet of document.querySelectorAll(`.tweet[data-people~="${user_id}"]`)) {
      hide(tweet, gettext("This post is unavailable."));
    }
  },
  muted(person) {
    if (/^(home|public|tag:.*)$/.test(topic())) handlers.hidden(person); // other pages still show muted users
  },
  notification({ id, kind, tweet }) {
    if (tweet?.conversation_id && ["mention", "reply", "quote"].includes(kind)) refreshChats();
    else tellNewItems("onNotification", id);
  },
  follow_request: ({ user }) => tellNewItems("onFollowRequest", user),
  unread({ unread, messages = 0 }) {
    showUnread(unread - messages);
    if (topic() === "notifications" && unread === messages) tellNewItems("onAllRead");
  },
  reset(data, to) {
    delete document.getElementById("unread").dataset.number; // until the response arrives
    if (to.includes("notifications")) fetchUnreadCount();
    tellNewItems("onReset", to, data.nothing_lost);
  },
};
