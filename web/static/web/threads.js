// A thread's page subscribes to its replies, and removes duplicate replies.
import { gettext } from "./i18n.js";
import { toast } from "./toast.js";

const MAX_REPLY_TOPICS = 90; // a connection has at most 100 subscriptions

export const conversation = () => document.querySelector(".conversation");
export const find = (id) => document.getElementById(`t${id}`);
export const parse = (html) => new DOMParser().parseFromString(html, "text/html").body;

// Returns the topics that deliver replies to the page's replies.
export function replyTopics() {
  const replies = [...document.querySelectorAll(".branch > .tweet:not(.gone)")];
  return replies.slice(-MAX_REPLY_TOPICS).map((reply) => `tweet:${reply.dataset.id}`);
}

// "Show more replies" also loads replies that the page has. The first new reply takes the link's focus.
export function startThreads() {
  document.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (!target.matches(".more-replies") || !detail.shouldSwap) return;
    const partial = parse(detail.serverResponse);
    for (const reply of partial.querySelectorAll(".branch > .tweet")) {
      if (find(reply.dataset.id)) reply.parentElement.remove();
    }
    detail.serverResponse = partial.innerHTML;
    const firstId = partial.querySelector(".tweet")?.dataset.id;
    if (firstId) setTimeout(() => find(firstId)?.focus({ preventScroll: true }));
    else toast(gettext("The other replies are unavailable."), { role: "alert" });
  });
}
