// Changes the tweets that are edited, deleted or hidden while the page is open.
import { gettext } from "./i18n.js";
import { request } from "./requests.js";
import { formatTimes } from "./times.js";

export async function showEdit(id, filtered) {
  const response = await request(`/t/${id}`);
  if (response.status === 404) for (const tweet of document.querySelectorAll(`.tweet[data-id="${id}"]`)) hide(tweet, gettext("This post is unavailable."));
  if (!response.ok) return;
  const card = new DOMParser().parseFromString(await response.text(), "text/html");
  for (const tweet of document.querySelectorAll(`.tweet[data-id="${id}"]`)) {
    // The card was rendered with the filters for threads, so it must not unfold a muted tweet.
    if ((filtered || tweet.querySelector(".filtered")) && !card.querySelector(".filtered")) continue;
    for (const selector of [":scope > header", ":scope > .text"]) {
      const replacement = card.querySelector(".tweet").querySelector(selector).cloneNode(true);
      if (tweet.matches(".main-tweet")) replacement.querySelector(".when:has(time)")?.remove(); // its time is below the text
      tweet.querySelector(selector).replaceChildren(...replacement.childNodes);
    }
    formatTimes(tweet);
    window.htmx.process(tweet); // activates the buttons of a poll
  }
}

// The hidden tweet keeps its size.
export function hide(tweet, reason) {
  if (tweet.classList.contains("gone")) return;
  if (tweet.contains(document.activeElement)) tweet.focus({ preventScroll: true });
  tweet.classList.add("gone");
  for (const player of tweet.querySelectorAll("video, audio")) player.remove(); // stops playback
  tweet.append(Object.assign(document.createElement("p"), { className: "reason", textContent: reason }));
}
