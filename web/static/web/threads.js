// A thread's page: new replies go below the tweet that they answer, and no reply is shown twice.
import { toast } from "./toast.js";

const MOST_FOLLOWED = 90; // a connection has 100 subscriptions

export const conversation = () => document.querySelector(".conversation");
const find = (id) => document.getElementById(`t${id}`);
const parse = (html) => new DOMParser().parseFromString(html, "text/html").body;
const box = (className) => Object.assign(document.createElement("div"), { className });

// The subscriptions that bring replies to the page's replies.
export function replyTopics() {
  const replies = [...document.querySelectorAll(".branch > .tweet:not(.gone)")];
  return replies.slice(-MOST_FOLLOWED).map((reply) => `tweet:${reply.dataset.id}`);
}

function insert(branch, parent) {
  const authorOf = (tweet) => tweet.dataset.people.split(" ")[0];
  const isPart = parent.matches(".focus, .parts > * > *") && authorOf(parent) === authorOf(branch.firstChild);
  if (isPart) {
    if (!conversation().querySelector(".parts")) conversation().prepend(box("parts"));
    conversation().querySelector(".parts").append(branch);
    const replyBox = document.querySelector("#reply:has(~ .conversation)"); // it would split the parts
    replyBox?.before(replyBox.nextElementSibling, conversation());
  } else if (parent.matches(".focus")) {
    conversation().insertBefore(branch, conversation().querySelector(":scope > :is(.branch, .more-replies)"));
  } else {
    if (!parent.nextElementSibling?.matches(".below")) parent.after(box("below"));
    parent.nextElementSibling.prepend(branch);
  }
}

// Returns the reply, or nothing if the page lacks the tweet that it answers.
function place(card) {
  const reply = parse(card).querySelector(".tweet");
  const parent = conversation() && find(reply.dataset.parent);
  if (!parent || find(reply.dataset.id)) return;
  const branch = box("branch");
  branch.append(reply);
  insert(branch, parent);
  window.htmx.process(branch);
  window.htmx.trigger(branch, "htmx:load");
  return reply;
}

export function showOwnReply(card) {
  place(card)?.scrollIntoView({ block: "nearest" });
}

// Goes to the first of them. Rejects if one could not be loaded; a deleted one is skipped.
export async function showReplies(ids) {
  const load = async (id) => {
    const answer = await fetch(`/t/${id}?thread=1`, { headers: { "HX-Request": "true" } });
    if (!answer.ok && answer.status !== 404) throw new Error(`no reply: ${answer.status}`);
    return answer.text();
  };
  const placed = (await Promise.all(ids.map(load))).filter(Boolean).map(place);
  [...document.querySelectorAll(".tweet")].find((tweet) => placed.includes(tweet))?.focus();
}

// "Show more replies" also loads some that the page has. The first new one takes the link's focus.
export function startThreads() {
  document.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (!target.matches(".more-replies") || !detail.shouldSwap) return;
    const loaded = parse(detail.serverResponse);
    for (const reply of loaded.querySelectorAll(".branch > .tweet")) {
      if (find(reply.dataset.id)) reply.parentElement.remove();
    }
    detail.serverResponse = loaded.innerHTML;
    const first = loaded.querySelector(".tweet")?.dataset.id;
    if (first) setTimeout(() => find(first)?.focus({ preventScroll: true }));
    else toast("The other replies are unavailable.");
  });
}
