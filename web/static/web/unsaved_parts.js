// Leads to a draft's part that is only in an autosave, because its page was closed or left by the address bar.
import { hasAutosave } from "./autosave.js";

// views/drafting.py names the autosaves.
function findAddress(draft) {
  const keys = [...Object.keys(sessionStorage), ...Object.keys(localStorage)];
  const names = keys.map((key) => key.split(" ")[2]).filter((name) => name?.startsWith(`${draft}-`));
  const [, part, opened] = names.find(hasAutosave)?.split("-") ?? []; // not one that another open tab holds
  return opened && `/drafts/${draft}?part=${part}&opened=${opened}`;
}

function showNotes() {
  for (const note of document.querySelectorAll("[data-unsaved]")) {
    const address = findAddress(note.dataset.unsaved);
    note.hidden = !address;
    if (address) note.querySelector("a").href = address;
  }
}

const name = !location.search && document.querySelector("main .composer[data-stored]")?.dataset.autosave;
const address = name && !hasAutosave(name) && findAddress(name.split("-")[0]);
if (address) location.replace(address);

showNotes();
window.addEventListener("pageshow", showNotes);
document.addEventListener("htmx:load", showNotes);
