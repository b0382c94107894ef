// Finds a draft's post that is only in an autosave, because its page was left. Every page of the draft
// opens that post, so a tab never has two unsaved versions of one draft.
import { hasAutosave } from "./autosave.js";

// views/drafting.py names the autosaves.
export const nameOf = (key) => key.split(" ")[2] ?? "";

export function findUrl(draftId) {
  const names = [...Object.keys(sessionStorage), ...Object.keys(localStorage)].map(nameOf);
  // `hasAutosave` skips the autosaves of other open tabs.
  const [, index, opened] = names.find((name) => name.startsWith(`${draftId}-`) && hasAutosave(name))?.split("-") ?? [];
  return opened && `/drafts/${draftId}?part=${index}&opened=${opened}`;
}

const name = document.querySelector("main .composer[data-stored]")?.dataset.autosave;
const url = name && !hasAutosave(name) && findUrl(name.split("-")[0]);
if (url && !location.href.endsWith(url)) location.replace(url);
