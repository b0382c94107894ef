// Links to a draft's post that is only in an autosave, because its page was closed.
import { hasAutosave } from "./autosave.js";

// views/drafting.py names the autosaves.
function findUrl(draftId) {
  const keys = [...Object.keys(sessionStorage), ...Object.keys(localStorage)];
  const names = keys.map((key) => key.split(" ")[2]).filter((name) => name?.startsWith(`${draftId}-`));
  const [, index, opened] = names.find(hasAutosave)?.split("-") ?? []; // skips the autosaves of other open tabs
  return opened && `/drafts/${draftId}?part=${index}&opened=${opened}`;
}

function showNotes() {
  for (const note of document.querySelectorAll("[data-unsaved]")) {
    const url = findUrl(note.dataset.unsaved);
    note.hidden = !url;
    if (url) note.querySelector("a").href = url;
  }
}

const name = !location.search && document.querySelector("main .composer[data-stored]")?.dataset.autosave;
const url = name && !hasAutosave(name) && findUrl(name.split("-")[0]);
if (url) location.replace(url);

showNotes();
window.addEventListener("pageshow", showNotes);
document.addEventListener("htmx:load", showNotes);
