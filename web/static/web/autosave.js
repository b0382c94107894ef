// Each tab has its own drafts, in sessionStorage. A copy in localStorage lets another tab take over when this one is closed.
const LEASE = 10 * 60 * 1000; // a tab that crashes can't release its drafts

const read = (storage, key) => JSON.parse(storage.getItem(key));
const keyOf = (name) => `draft ${document.body.dataset.visitor} ${name}`;
const copyOf = (key) => `${key} ${(sessionStorage.draftsTab ||= String(Math.random()).slice(2))}`;

export const readOwnDraft = (name) => read(sessionStorage, keyOf(name));

export function readDraft(name) {
  const key = keyOf(name);
  const own = readOwnDraft(name);
  if (own) return own;
  const isFree = (copy) => (read(localStorage, copy).heldUntil ?? 0) <= Date.now();
  const copy = Object.keys(localStorage).find((other) => `${other} `.startsWith(`${key} `) && isFree(other));
  if (!copy) return {};
  const draft = read(localStorage, copy);
  localStorage.removeItem(copy);
  saveDraft(name, draft);
  return draft;
}

export function saveDraft(name, draft) {
  sessionStorage.setItem(keyOf(name), JSON.stringify({ ...draft, savedAt: Date.now() }));
  holdDrafts(LEASE);
}

// With a `content`, it drops the draft only if that is its text.
export function dropDraft(name, content) {
  const key = keyOf(name);
  if (content && read(sessionStorage, key)?.content !== content) return;
  sessionStorage.removeItem(key);
  localStorage.removeItem(copyOf(key));
}

// A log-out in another tab ends this tab's drafts, too.
function holdDrafts(duration) {
  for (const key of Object.keys(sessionStorage).filter((key) => key.startsWith("draft "))) {
    const draft = read(sessionStorage, key);
    if (draft.savedAt < Number(localStorage.getItem("left"))) sessionStorage.removeItem(key);
    else localStorage.setItem(copyOf(key), JSON.stringify({ ...draft, heldUntil: Date.now() + duration }));
  }
}

export function startDrafts() {
  holdDrafts(LEASE);
  window.addEventListener("pageshow", () => holdDrafts(LEASE));
  window.addEventListener("pagehide", () => holdDrafts(0));
}
