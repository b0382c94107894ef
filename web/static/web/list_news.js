// Offers the new tweets of an open list. Live updates have no subscription for a list, so the page asks.
import { hasNewTweets } from "./feed_news.js";
import { offerNewItems } from "./new_items.js";

const INTERVAL_MS = 30_000;

async function check() {
  if (document.hidden || !document.querySelector(".new-items").hidden) return;
  if (await hasNewTweets().catch(() => false)) offerNewItems();
}

setInterval(check, INTERVAL_MS);
document.addEventListener("visibilitychange", check);
