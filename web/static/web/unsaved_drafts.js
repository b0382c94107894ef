// A draft with unsaved changes in this browser opens with them, instead of being posted or scheduled without them.
import { writeAutosave } from "./autosave.js";
import { findUrl, nameOf } from "./unsaved_parts.js";

const POSTING_PATTERN = /^\/drafts\/(\d+)\/(publish|schedule)$/;

// The copy loses the other tab's key. If that tab saves later, the server then keeps both versions.
function takeFromOtherTab(draftId) {
  const key = Object.keys(localStorage).find((key) => nameOf(key).startsWith(`${draftId}-`));
  if (!key) return undefined;
  const autosave = JSON.parse(localStorage.getItem(key));
  localStorage.removeItem(key);
  writeAutosave(nameOf(key), { ...autosave, key: undefined });
  return findUrl(draftId);
}

function openIfUnsaved(event, path) {
  const draftId = path?.match(POSTING_PATTERN)?.[1];
  const url = draftId && (findUrl(draftId) || takeFromOtherTab(draftId));
  if (!url) return;
  event.preventDefault();
  event.stopPropagation();
  location.assign(url);
}

function showNotes() {
  for (const note of document.querySelectorAll("[data-unsaved]")) {
    const url = findUrl(note.dataset.unsaved);
    note.hidden = !url;
    if (url) note.querySelector("a").href = url;
  }
}

document.addEventListener("click", (event) => openIfUnsaved(event, event.target.closest("a")?.pathname), true);
document.addEventListener("submit", (event) => event.submitter?.name === "cancel" || openIfUnsaved(event, event.target.getAttribute("action")), true);
showNotes();
window.addEventListener("pageshow", showNotes);
document.addEventListener("htmx:load", showNotes);
