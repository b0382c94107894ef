// Each tab has its own autosaves, in sessionStorage.
// A copy in localStorage lets another tab take over from a closed tab.
const LEASE_MS = 10 * 60 * 1000; // a tab that crashes can't release its autosaves

const read = (storage, key) => JSON.parse(storage.getItem(key));
const keyOf = (name) => `draft #${document.forms.act.elements.visitor?.value} ${name}`;
const copyKeyOf = (key) => `${key} ${(sessionStorage.draftsTab ||= String(Math.random()).slice(2))}`;
const isFree = (copyKey) => (read(localStorage, copyKey).heldUntil ?? 0) <= Date.now();

export const readOwnAutosave = (name) => read(sessionStorage, keyOf(name));
export const hasAutosave = (name) => Object.keys(readAutosave(name)).length > 0;

export function readAutosave(name) {
  const key = keyOf(name);
  const ownAutosave = readOwnAutosave(name);
  if (ownAutosave) return ownAutosave;
  const copyKey = Object.keys(localStorage).find((copyKey) => `${copyKey} `.startsWith(`${key} `) && isFree(copyKey));
  if (!copyKey) return {};
  const autosave = read(localStorage, copyKey);
  localStorage.removeItem(copyKey);
  writeAutosave(name, autosave);
  return autosave;
}

export function writeAutosave(name, autosave) {
  sessionStorage.setItem(keyOf(name), JSON.stringify({ ...autosave, savedAt: Date.now() }));
  leaseAutosaves(LEASE_MS);
}

export function dropAutosave(name, content) {
  const key = keyOf(name);
  if (content && read(sessionStorage, key)?.content !== content) return;
  sessionStorage.removeItem(key);
  localStorage.removeItem(copyKeyOf(key));
}

// A log-out in another tab drops this tab's autosaves, too.
function leaseAutosaves(duration) {
  for (const key of Object.keys(sessionStorage).filter((key) => key.startsWith("draft "))) {
    const autosave = read(sessionStorage, key);
    if (autosave.savedAt < Number(localStorage.getItem("left"))) sessionStorage.removeItem(key);
    else localStorage.setItem(copyKeyOf(key), JSON.stringify({ ...autosave, heldUntil: Date.now() + duration }));
  }
}

export function startAutosaves() {
  leaseAutosaves(LEASE_MS);
  window.addEventListener("pageshow", () => leaseAutosaves(LEASE_MS));
  window.addEventListener("pagehide", () => leaseAutosaves(0));
}
