// The messages that wait to be sent. Each chat's go one at a time, in order. They are an autosave of the tab, so
// the next page goes on sending them, and each has a key, so one that is sent twice arrives once.
import { dropAutosave, readAutosave, readOwnAutosave, writeAutosave } from "./autosave.js";
import { toast } from "./toast.js";
import { Upload } from "./uploads.js";

const NAME = "outbox";
const TIMEOUT = 15000;
const LONGEST_PAUSE = 15; // seconds
const STALE = 60 * 60 * 1000; // an older message may no longer be meant, so it waits for a press
const SIGNED_OUT = 401;

// Fires "change", "sent" and "refused". `request` resolves when the present attempt has ended.
export const outbox = Object.assign(new EventTarget(), { note: "", isSignedOut: false, request: Promise.resolve() });
const uploads = new Map(); // by the key of a picture
let isRunning = false;
let wake = () => {};

// Each has `key`, `to`, `url`, `content`, `pictures`, `sensitive` and `queuedAt`. One with an `error` holds up its chat.
export const listUnsent = () => readOwnAutosave(NAME)?.messages ?? [];
const announce = (name, detail) => outbox.dispatchEvent(new CustomEvent(name, { detail, cancelable: true }));
const isReady = ({ pictures }) => pictures.every((picture) => uploadOf(picture).state !== "working");
const listDue = () => listUnsent().filter((one, at, all) => !one.error && all.findIndex(({ to }) => to === one.to) === at);

function store(messages) {
  if (messages.length) writeAutosave(NAME, { messages });
  else dropAutosave(NAME);
  announce("change");
}

export function enqueue(message, itsUploads = []) {
  message.pictures.forEach(({ key }, place) => itsUploads[place] && watch(key, itsUploads[place]));
  store([...listUnsent(), { ...message, key: String(Math.random()).slice(2), queuedAt: Date.now() }]);
  run();
}

export function change(key, changes) {
  store(listUnsent().map((one) => (one.key === key ? { ...one, ...changes } : one)));
}

export function retry(key) {
  const { pictures } = listUnsent().find((one) => one.key === key);
  for (const upload of pictures.map(uploadOf)) if (upload.canRetry) upload.send();
  change(key, { error: "", queuedAt: Date.now() });
  resume();
}

export function discard(key) {
  store(listUnsent().filter((one) => one.key !== key));
  run();
}

// The upload's id is stored, because the next page has no other way to find it.
function watch(key, upload) {
  uploads.set(key, upload);
  upload.addEventListener("change", () => {
    const withId = (picture) => (picture.key === key ? { ...picture, id: upload.media?.id } : picture);
    if (upload.media) store(listUnsent().map((one) => ({ ...one, pictures: one.pictures.map(withId) })));
    if (upload.state !== "working") run();
  });
}

function uploadOf({ key, id }) {
  if (!uploads.has(key)) {
    const upload = new Upload();
    if (id) upload.follow({ id });
    else upload.fail("An upload did not finish. Edit the message, and add the file again");
    watch(key, upload);
  }
  return uploads.get(key);
}

// Resolves to the response's `status`, which is 0 without a connection, and to its `id` or `reason`.
async function post({ key, to, content, pictures, sensitive }) {
  const body = new URLSearchParams({ key, to, content, ...(sensitive && { sensitive }) });
  for (const picture of pictures) {
    body.append("media_id", uploadOf(picture).media.id);
    body.append("media_alt", picture.alt);
  }
  const headers = { "HX-Request": "true", "X-Visitor": document.forms.act.elements.visitor.value };
  try {
    const response = await fetch("/messages/send", { method: "POST", headers, body, signal: AbortSignal.timeout(TIMEOUT) });
    const reason = decodeURIComponent(response.headers.get("X-Reason") || "That did not work");
    const { id } = response.ok ? await response.json() : {};
    return { status: response.status, id, reason, retryAfter: Number(response.headers.get("Retry-After")) };
  } catch {
    return { status: 0, retryAfter: 0 };
  }
}

const tellRefusal = ({ url }) => toast("A message was not sent", { link: url, label: "Open the chat" });

function refuse(message, error) {
  change(message.key, { error });
  if (announce("refused", message.key)) tellRefusal(message);
}

// Resolves to the seconds to wait if the same attempt may succeed later.
async function attempt(message, failures) {
  const failed = message.pictures.map(uploadOf).find(({ state }) => state !== "ready");
  if (failed) return refuse(message, failed.note);
  if (Date.now() - message.queuedAt > STALE) return refuse(message, "It has waited for over an hour.");
  const { status, id, reason, retryAfter } = await post(message);
  const isTemporary = !status || status === 429 || status >= 500;
  outbox.isSignedOut = status === SIGNED_OUT;
  outbox.note = isTemporary ? `${status ? "The site is busy" : "No connection"}. Trying again…` : "";
  if (isTemporary || outbox.isSignedOut) {
    announce("change");
    return Math.max(retryAfter, Math.min(2 ** failures, LONGEST_PAUSE));
  }
  if (!id) return refuse(message, `${reason}.`);
  announce("sent", { ...message, id });
  discard(message.key);
}

async function run() {
  if (isRunning) return;
  isRunning = true;
  try {
    for (let failures = 0, message; (message = listDue().find(isReady)); ) {
      const seconds = await (outbox.request = attempt(message, failures));
      failures = seconds ? failures + 1 : 0;
      if (seconds) await new Promise((resolve) => setTimeout((wake = resolve), seconds * 1000));
    }
  } finally {
    isRunning = false;
  }
}

function resume() {
  wake();
  run();
}

// Another page of this site goes on sending, so only other ways of leaving get a warning.
let staysUntil = 0;
for (const name of ["click", "submit"]) {
  document.addEventListener(name, ({ target }) => {
    if (target.closest("a[href^='/'], form#act, [name=carry]")) staysUntil = Date.now() + 1000;
  });
}
window.addEventListener("beforeunload", (event) => listDue().length && Date.now() > staysUntil && event.preventDefault());
for (const name of ["online", "pageshow"]) window.addEventListener(name, resume);
readAutosave(NAME); // takes over from a tab that was closed
const refused = listUnsent().find(({ error }) => error);
if (refused && location.pathname === "/messages") tellRefusal(refused);
setTimeout(run); // the page's own module listens first
