// Adds and removes link previews on an open page, without moving what the reader is looking at.
import { request } from "./requests.js";

const tweetsOf = (id) => document.querySelectorAll(`.tweet[data-id="${id}"]`);
const PREVIEW_SELECTOR = ":not(.quoted) > .link-preview";
const observers = new WeakMap(); // the observer of each tweet with a pending change

// The visitor's own tweet changes at once, because they expect its preview.
// Other tweets change only when they are out of view.
function changeWhenOutOfView(tweet, change) {
  observers.get(tweet)?.disconnect();
  const isOwn = tweet.querySelector(":scope > header .name")?.getAttribute("href") === `/@${document.body.dataset.visitor}`;
  const observer = new IntersectionObserver((entries) => {
    if (entries.at(-1).isIntersecting && !isOwn) return;
    observer.disconnect();
    change(); // anchoring.js keeps the reader's place
  });
  observers.set(tweet, observer);
  observer.observe(tweet);
}

function replacePreview(tweet, newCard) {
  tweet.querySelector(PREVIEW_SELECTOR)?.remove();
  const preview = newCard?.querySelector(PREVIEW_SELECTOR);
  // A preview with a muted word is not added to a tweet that is not folded.
  if (!preview || (newCard.querySelector(".filtered") && !tweet.querySelector(".filtered"))) return;
  tweet.querySelector(".text .content").after(preview.cloneNode(true));
  const removeButton = newCard.querySelector("[data-removes-preview]")?.cloneNode(true);
  if (!removeButton || tweet.querySelector("[data-removes-preview]")) return;
  tweet.querySelector('.actions [href$="/delete"]').before(removeButton);
  window.htmx.process(removeButton);
}

export async function updatePreview(id, preview) {
  let newCard;
  if (preview) {
    const response = await request(`/t/${id}`).catch(() => {});
    if (!response?.ok) return;
    newCard = new DOMParser().parseFromString(await response.text(), "text/html").querySelector(".tweet");
  }
  for (const tweet of tweetsOf(id)) changeWhenOutOfView(tweet, () => replacePreview(tweet, newCard));
}
