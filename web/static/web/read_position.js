// Saves the newest entry on Home as read, once the page has been in view for a while.
import { pageHeaders, request } from "./requests.js";

const INTERVAL_MS = 5000;

let savedId = BigInt(document.getElementById("feed").dataset.read);

setInterval(() => {
  // The visitor's new post joins the page at once, ahead of others that are still to be loaded.
  const cards = document.querySelectorAll(`#feed .tweet:not([data-people^="${pageHeaders["X-Visitor"]} "])`);
  const newestId = [...cards].map(({ id }) => BigInt(id.slice(1))).reduce((a, b) => (a > b ? a : b), savedId);
  if (document.hidden || !navigator.onLine || newestId === savedId) return;
  savedId = newestId;
  request("/home/position", { method: "POST", body: new URLSearchParams({ entry_id: newestId }) }).catch(() => {});
}, INTERVAL_MS);
