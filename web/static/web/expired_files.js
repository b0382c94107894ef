// The URL of a private file expires while its page stays open. The card is then reloaded once.
import { handlers } from "./updates.js";

const failedUrls = new Set();

export function reloadCard(element, url) {
  const id = element.closest(".tweet")?.dataset.id;
  if (!id || failedUrls.has(url)) return;
  failedUrls.add(url);
  handlers.tweet_edited({ id })?.catch(() => {}); // offline
}
