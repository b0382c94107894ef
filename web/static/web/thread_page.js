// Scrolls a thread's page to its tweet, and removes duplicate replies.
import { gettext } from "./i18n.js";
import { findTweet, parseHtml } from "./threads.js";
import { toast } from "./toast.js";

const isNewVisit = performance.getEntriesByType("navigation")[0]?.type === "navigate";
if (isNewVisit && !location.hash && document.querySelector("[data-above]")) {
  document.getElementById("focus").scrollIntoView();
}

// "Show more replies" also loads replies that the page has. The first new reply takes the link's focus.
document.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
  if (!target.matches(".more-replies") || !detail.shouldSwap) return;
  const partial = parseHtml(detail.serverResponse);
  for (const reply of partial.querySelectorAll(".branch > .tweet")) {
    if (findTweet(reply.dataset.id)) reply.parentElement.remove();
  }
  detail.serverResponse = partial.innerHTML;
  const firstId = partial.querySelector(".tweet")?.dataset.id;
  if (firstId) setTimeout(() => findTweet(firstId)?.focus({ preventScroll: true }));
  else toast(gettext("The other replies are unavailable."), { role: "alert" });
});
