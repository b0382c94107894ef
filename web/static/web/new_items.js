// New items wait behind a button. A page has at most one such button, for tweets, notifications or requests.
// The button is hidden until an event arrives, which loads this module.
import { gettext, ngettext } from "./i18n.js";
import { conversation } from "./threads.js";
import { toast } from "./toast.js";
import { topic, topics } from "./topics.js";

const MAX_PLACED_REPLIES = 20; // more new replies reload the whole thread
const OWN_TWEET_DELAY_MS = 3000; // gives the composer time to show its tweet
const LABELS_BY_NOUN = {
  post: (number) => (number ? ngettext("%(num)s new post", "%(num)s new posts", number) : gettext("New posts")),
  request: (number) => (number ? ngettext("%(num)s new request", "%(num)s new requests", number) : gettext("New requests")),
  notification: () => gettext("New notifications"),
};

const isForTopics = (to) => topics().some((name) => to.includes(name));
const button = () => document.querySelector(".new-items");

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
    button().querySelector("span").textContent = LABELS_BY_NOUN[noun](number);
  },
};

export function onTweet(tweet, to) {
  const { visitor } = document.body.dataset;
  const isForPage = isForTopics(to) || to.includes(`tweet:${tweet.parent_id}`);
  if (tweet.reposted_by?.username === visitor || !isForPage) return;
  const group = document.querySelector("[data-group]")?.dataset.group;
  if (group && group !== tweet.group_id) return;
  const isRepeat = tweet.repeats && !tweet.parent_id; // Home may have left a reply out
  if ((tweet.side_talk || isRepeat) && topic() === "home") return;
  const parentId = topic() === "home" && !tweet.entry_id && tweet.parent_id; // Home shows only a few replies to a post
  const add = () => newItems.add("tweet", tweet.entry_id || tweet.id, parentId || tweet.id);
  if (tweet.author?.username !== visitor) add();
  else setTimeout(add, OWN_TWEET_DELAY_MS);
}

export const offerNewItems = () => newItems.setOthers(true);
export const onDeleted = (id) => newItems.remove(id);

export function onNotification(id) {
  if (newItems.isFor("notification") && !document.getElementById(`n${id}`)) newItems.setOthers(true);
}

// The notifications were read elsewhere, or removed.
export function onAllRead() {
  if (newItems.isFor("notification")) newItems.setOthers(false);
}

export function onFollowRequest(user) {
  if (user.relation.requested_by) newItems.add("request", user.id);
}

// After a loss of events, all pages get a reset at once, so they must not all ask for their lists.
// A reset for Home alone follows a late post, which may belong far below the first page.
export function onReset(to, isNothingLost) {
  if (!isForTopics(to)) return;
  const mayAsk = isNothingLost ? newItems.isFor("tweet") : String(to) === "home";
  if (newItems.others || !mayAsk) return offerNewItems();
  import("./feed_news.js").then(async ({ hasNewTweets }) => (await hasNewTweets()) && offerNewItems()).catch(offerNewItems);
}

// In a thread the button adds the new replies, so that open branches stay open.
function placeReplies(event) {
  if (event.target !== button() || !conversation() || newItems.others || newItems.ids.size > MAX_PLACED_REPLIES) return;
  event.preventDefault();
  const ids = [...newItems.ids.keys()];
  import("./new_replies.js")
    .then(({ showReplies }) => showReplies(ids))
    .then(() => newItems.remove(...ids), () => toast(gettext("The replies could not be loaded. Try again."), { role: "alert" }));
}

document.addEventListener("htmx:confirm", placeReplies);

// Tweets that arrive while the button is loading stay behind the button.
let loadedIds = [];
document.addEventListener("htmx:beforeRequest", ({ target }) => {
  if (target.matches?.(".new-items")) loadedIds = [...newItems.ids.keys()];
});
document.addEventListener("htmx:afterRequest", ({ target, detail }) => {
  if (!target.matches?.(".new-items") || !detail.successful) return;
  newItems.remove(...loadedIds);
  newItems.setOthers(false);
});
