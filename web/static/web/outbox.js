// The queue of unsent messages. Each chat's messages are sent one at a time, in order. The queue is an autosave, so the
// next page continues to send it. Each message has an idempotency key.
import { dropAutosave, readAutosave, readOwnAutosave, writeAutosave } from "./autosave.js";
import { gettext } from "./i18n.js";
import { addFullStop, describeRetry, readReason } from "./reasons.js";
import { OUTDATED_STATUS, isLeaving, request } from "./requests.js";
import { toast } from "./toast.js";
import { Upload } from "./uploads.js";

const AUTOSAVE_NAME = "outbox";
const TIMEOUT_MS = 15000;
const MAX_BACKOFF_SECONDS = 15;
const MAX_AGE_MS = 60 * 60 * 1000; // an older message may be outdated, so the user must send it again
const SIGNED_OUT_STATUS = 401;

// Fires "change", "sent" and "refused". `request` resolves when the current attempt has ended.
export const outbox = Object.assign(new EventTarget(), { note: "", isSignedOut: false, request: Promise.resolve() });
const uploads = new Map(); // by the key of an attachment
let isRunning = false;
let wake = () => {};

// A message has `key`, `to`, `url`, `content`, `pictures`, `sensitive` and `queuedAt`. An `error` blocks its chat.
export const listUnsent = () => readOwnAutosave(AUTOSAVE_NAME)?.messages ?? [];
const emit = (name, detail) => outbox.dispatchEvent(new CustomEvent(name, { detail, cancelable: true }));
const isReady = ({ pictures: attachments }) => attachments.every((attachment) => uploadOf(attachment).state !== "working");
const listDue = () =>
  listUnsent().filter((message, index, messages) => !message.error && messages.findIndex(({ to }) => to === message.to) === index);

export function timeoutSignal() {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), TIMEOUT_MS);
  return controller.signal;
}

function store(messages) {
  if (messages.length) writeAutosave(AUTOSAVE_NAME, { messages });
  else dropAutosave(AUTOSAVE_NAME);
  emit("change");
}

export function enqueue(message, messageUploads = []) {
  message.pictures.forEach(({ key }, index) => messageUploads[index] && watchUpload(key, messageUploads[index]));
  store([...listUnsent(), { ...message, key: String(Math.random()).slice(2), queuedAt: Date.now() }]);
  run();
}

export function updateMessage(key, changes) {
  store(listUnsent().map((message) => (message.key === key ? { ...message, ...changes } : message)));
}

export function retry(key) {
  const { pictures: attachments } = listUnsent().find((message) => message.key === key);
  for (const upload of attachments.map(uploadOf)) if (upload.canRetry) upload.send();
  updateMessage(key, { error: "", queuedAt: Date.now() });
  resume();
}

export function discard(key) {
  store(listUnsent().filter((message) => message.key !== key));
  run();
}

// The upload's id is stored, because the next page has no other way to find it.
function watchUpload(key, upload) {
  uploads.set(key, upload);
  upload.addEventListener("change", () => {
    const withId = (attachment) => (attachment.key === key ? { ...attachment, id: upload.media?.id } : attachment);
    if (upload.media) store(listUnsent().map((message) => ({ ...message, pictures: message.pictures.map(withId) })));
    if (upload.state !== "working") run();
  });
}

function uploadOf({ key, id }) {
  if (!uploads.has(key)) {
    const upload = new Upload();
    if (id) upload.follow({ id });
    else upload.fail(gettext("An upload did not finish. Edit the message, and add the file again."));
    watchUpload(key, upload);
  }
  return uploads.get(key);
}

// Resolves to the response's `status`, which is 0 without a connection, and to its `id` or `reason`.
async function post({ key, to, content, pictures: attachments, sensitive }) {
  // Ten descriptions can exceed the size of a plain form.
  const body = attachments.length ? new FormData() : new URLSearchParams();
  for (const [name, value] of Object.entries({ key, to, content, ...(sensitive && { sensitive }) })) body.append(name, value);
  for (const attachment of attachments) {
    body.append("media_id", uploadOf(attachment).media.id);
    body.append("media_alt", attachment.alt);
  }
  try {
    const response = await request("/messages/send", { method: "POST", body, signal: timeoutSignal() });
    const reason = readReason(response, gettext("That did not work."));
    const { id } = response.ok ? await response.json() : {};
    return { status: response.status, id, reason, retryAfter: Number(response.headers.get("Retry-After")) };
  } catch {
    return { status: 0, retryAfter: 0 };
  }
}

const showRefusal = ({ url }) => toast(gettext("A message was not sent"), { link: url, label: gettext("Open the chat"), role: "alert" });

function refuse(message, error) {
  updateMessage(message.key, { error });
  if (emit("refused", message.key)) showRefusal(message);
}

// Tries to send a message. After a temporary failure, resolves to the seconds to wait.
async function attempt(message, failures) {
  const failedUpload = message.pictures.map(uploadOf).find(({ state }) => state !== "ready");
  if (failedUpload) return refuse(message, failedUpload.note);
  if (Date.now() - message.queuedAt > MAX_AGE_MS) return refuse(message, gettext("It has waited for over an hour."));
  const { status, id, reason, retryAfter } = await post(message);
  const isTemporary = !status || status === 429 || status === OUTDATED_STATUS || status >= 500;
  outbox.isSignedOut = status === SIGNED_OUT_STATUS;
  outbox.note = isTemporary ? describeRetry(status) : "";
  if (isTemporary || outbox.isSignedOut) {
    emit("change");
    return Math.max(retryAfter, Math.min(2 ** failures, MAX_BACKOFF_SECONDS));
  }
  if (!id) return refuse(message, addFullStop(reason));
  emit("sent", { ...message, id });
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

// Another page of this site continues to send, so only other ways of leaving get a warning.
let skipWarningUntil = 0;
for (const name of ["click", "submit"]) {
  document.addEventListener(name, ({ target }) => {
    if (target.closest("a[href^='/'], form#act, [name=carry]")) skipWarningUntil = Date.now() + 1000;
  });
}
window.addEventListener("beforeunload", (event) => listDue().length && !isLeaving && Date.now() > skipWarningUntil && event.preventDefault());
for (const name of ["online", "pageshow"]) window.addEventListener(name, resume);
readAutosave(AUTOSAVE_NAME); // takes over from a tab that was closed
const refusedMessage = listUnsent().find(({ error }) => error);
if (refusedMessage && location.pathname === "/messages") showRefusal(refusedMessage);
setTimeout(run); // deferred, so that chat.js can add its listeners first
