// Each tab has its own autosaves, in sessionStorage. A copy in localStorage lets another tab take over when this one is closed.
const LEASE = 10 * 60 * 1000; // a tab that crashes can't release its autosaves

const read = (storage, key) => JSON.parse(storage.getItem(key));
const keyOf = (name) => `draft ${document.body.dataset.visitor} ${name}`;
const copyOf = (key) => `${key} ${(sessionStorage.draftsTab ||= String(Math.random()).slice(2))}`;

export const readOwnAutosave = (name) => read(sessionStorage, keyOf(name));
export const hasAutosave = (name) => Object.keys(readAutosave(name)).length > 0;

export function readAutosave(name) {
  const key = keyOf(name);
  const own = readOwnAutosave(name);
  if (own) return own;
  const isFree = (copy) => (read(localStorage, copy).heldUntil ?? 0) <= Date.now();
  const copy = Object.keys(localStorage).find((other) => `${other} `.startsWith(`${key} `) && isFree(other));
  if (!copy) return {};
  const autosave = read(localStorage, copy);
  localStorage.removeItem(copy);
  writeAutosave(name, autosave);
  return autosave;
}

export function writeAutosave(name, autosave) {
  sessionStorage.setItem(keyOf(name), JSON.stringify({ ...autosave, savedAt: Date.now() }));
  holdAutosaves(LEASE);
}

// With a `content`, it drops the autosave only if that is its text.
export function dropAutosave(name, content) {
  const key = keyOf(name);
  if (content && read(sessionStorage, key)?.content !== content) return;
  sessionStorage.removeItem(key);
  localStorage.removeItem(copyOf(key));
}

// A log-out in another tab ends this tab's autosaves, too.
function holdAutosaves(duration) {
  for (const key of Object.keys(sessionStorage).filter((key) => key.startsWith("draft "))) {
    const autosave = read(sessionStorage, key);
    if (autosave.savedAt < Number(localStorage.getItem("left"))) sessionStorage.removeItem(key);
    else localStorage.setItem(copyOf(key), JSON.stringify({ ...autosave, heldUntil: Date.now() + duration }));
  }
}

export function startAutosaves() {
  holdAutosaves(LEASE);
  window.addEventListener("pageshow", () => holdAutosaves(LEASE));
  window.addEventListener("pagehide", () => holdAutosaves(0));
}
