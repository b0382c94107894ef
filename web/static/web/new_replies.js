// Puts new replies below their parents on a thread's page.
import { request } from "./requests.js";
import { conversation, findTweet, parseHtml } from "./threads.js";

const createDiv = (className) => Object.assign(document.createElement("div"), { className });

function insert(branch, parent) {
  const authorOf = (tweet) => tweet.dataset.people.split(" ")[0];
  const continuesThread = parent.matches(".main-tweet, .parts > * > *") && authorOf(parent) === authorOf(branch.firstChild);
  if (continuesThread) {
    if (!conversation().querySelector(".parts")) conversation().prepend(createDiv("parts"));
    conversation().querySelector(".parts").append(branch);
    const replyBox = document.querySelector("#reply:has(~ .conversation)"); // it would split the author's posts
    replyBox?.before(replyBox.nextElementSibling, conversation());
  } else if (parent.matches(".main-tweet")) {
    conversation().insertBefore(branch, conversation().querySelector(":scope > :is(.branch, .more-replies)"));
  } else {
    if (!parent.nextElementSibling?.matches(".below")) parent.after(createDiv("below"));
    parent.nextElementSibling.prepend(branch);
  }
}

// Returns the reply, or nothing if the page lacks its parent.
function placeReply(card) {
  const reply = parseHtml(card).querySelector(".tweet");
  const parent = conversation() && findTweet(reply.dataset.parent);
  if (!parent || findTweet(reply.dataset.id)) return;
  const branch = createDiv("branch");
  branch.append(reply);
  insert(branch, parent);
  window.htmx.process(branch);
  window.htmx.trigger(branch, "htmx:load");
  return reply;
}

export function showOwnReply(card) {
  placeReply(card)?.scrollIntoView({ block: "nearest" });
}

// Focuses the first new reply. Skips deleted replies, and rejects if a reply fails to load.
export async function showReplies(ids) {
  const load = async (id) => {
    const response = await request(`/t/${id}?thread=1`);
    if (!response.ok && response.status !== 404) throw new Error(`no reply: ${response.status}`);
    return response.text();
  };
  const replies = (await Promise.all(ids.map(load))).filter(Boolean).map(placeReply);
  [...document.querySelectorAll(".tweet")].find((tweet) => replies.includes(tweet))?.focus();
}
