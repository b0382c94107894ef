// A thread's page: it follows its replies, and shows none twice.
import { toast } from "./toast.js";

const MOST_FOLLOWED = 90; // a connection has 100 subscriptions

export const conversation = () => document.querySelector(".conversation");
export const find = (id) => document.getElementById(`t${id}`);
export const parse = (html) => new DOMParser().parseFromString(html, "text/html").body;

// The subscriptions that bring replies to the page's replies.
export function replyTopics() {
  const replies = [...document.querySelectorAll(".branch > .tweet:not(.gone)")];
  return replies.slice(-MOST_FOLLOWED).map((reply) => `tweet:${reply.dataset.id}`);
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
