// Saves the newest entry on Home as read, once the visitor has scrolled past the new ones, or past a page of them.
import { pageHeaders, request } from "./requests.js";

const INTERVAL_MS = 3000;
const PAGE_SIZE = 20;

const entryOf = ({ id }) => BigInt(id.slice(1));
let savedId = BigInt(document.getElementById("feed").dataset.read);

function hasSeenNews(cards) {
  const end = document.querySelector(".read-line") ?? cards.find((card) => entryOf(card) <= savedId) ?? cards[PAGE_SIZE] ?? cards[cards.length - 1];
  return !savedId || end.getBoundingClientRect().top < innerHeight;
}

setInterval(() => {
  const cards = [...document.querySelectorAll('#feed .tweet[id^="t"]')];
  // The visitor's new post joins the page at once, ahead of others that are still to be loaded.
  const othersCards = cards.filter(({ dataset }) => !dataset.people?.startsWith(`${pageHeaders["X-Visitor"]} `));
  const newestId = othersCards.map(entryOf).reduce((a, b) => (a > b ? a : b), savedId);
  if (document.hidden || !navigator.onLine || newestId === savedId || !hasSeenNews(cards)) return;
  savedId = newestId;
  request("/home/position", { method: "POST", body: new URLSearchParams({ entry_id: newestId }) }).catch(() => {});
}, INTERVAL_MS);
