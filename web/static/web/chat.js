// The form of an open chat. It keeps what is typed, hands messages to the outbox, and shows those that wait there.
import { listPictures, restorePictures, startAttaching, startDropping, uploadsOf } from "./attachments.js";
import { dropAutosave, readAutosave, writeAutosave } from "./autosave.js";
import { refresh, scrollToEnd, startLog } from "./chat_log.js";
import { change, discard, enqueue, listUnsent, outbox, retry } from "./outbox.js";

const FEW = 100; // characters left, from which on their number shows
const COMPOSING = 229; // see complete.js
const CARRIED = "It was written for the other chat.";

const form = document.getElementById("chat-box");
const { content, left, sensitive } = form.elements;
const to = form.elements.to.value; // the recipients' ids, which also name the chat's autosave
const error = document.getElementById("chat-error");
const waiting = document.getElementById("outbox");
const isTouch = matchMedia("(pointer: coarse)").matches;
let sent = []; // messages that the server has, and the list may not show yet

const nameOf = (ids) => `chat-${ids}`;
const read = () => ({ content: content.value, pictures: listPictures(form), sensitive: sensitive.checked });
const isBlank = ({ content = "", pictures = [] }) => !content.trim() && !pictures.length;
const listOwn = () => listUnsent().filter((message) => message.to === to);
const countLeft = () => form.dataset.maxLength - [...content.value.trim().normalize("NFC")].length;

function fill(message) {
  content.value = message.content ?? "";
  sensitive.checked = Boolean(message.sensitive);
  restorePictures(form, message.pictures);
  keep();
}

function keep() {
  if (isBlank(read())) dropAutosave(nameOf(to));
  else writeAutosave(nameOf(to), read());
  left.value = countLeft();
  left.hidden = countLeft() > FEW;
  left.classList.toggle("error", countLeft() < 0);
}

function findProblem() {
  if (document.querySelector("#reach p")) return "Not sent: somebody in this chat can't get it.";
  if (countLeft() < 0) return `Not sent: a message has at most ${form.dataset.maxLength} characters.`;
  if (uploadsOf(form).some(({ state }) => state === "failed")) return "Not sent: an upload has failed. Remove it first.";
  return "";
}

function send() {
  content.focus();
  if (isBlank(read())) return;
  error.textContent = findProblem();
  if (error.textContent) return;
  enqueue({ ...read(), content: content.value.trim(), to, url: location.pathname }, uploadsOf(form));
  fill({});
  scrollToEnd();
}

// What is unsent moves to the chat of the others, where it waits for a press.
function carry({ value: others, formAction }) {
  const url = new URL(formAction).pathname;
  for (const { key } of listOwn()) change(key, { to: others, url, error: CARRIED });
  if (isBlank(readAutosave(nameOf(others)))) writeAutosave(nameOf(others), read());
  else if (!isBlank(read())) enqueue({ ...read(), to: others, url, error: CARRIED });
  fill({});
  location.assign(url);
}

// A message returns to the form only if the form is empty, so two texts never join.
function takeBack(key) {
  if (!isBlank(read())) return false;
  fill(listOwn().find((message) => message.key === key));
  discard(key);
  return true;
}

function makeBubble({ key, content, pictures }) {
  const bubble = document.getElementById("unsent").content.firstElementChild.cloneNode(true);
  bubble.dataset.key = key;
  bubble.querySelector(".content").textContent = content;
  if (pictures.length) bubble.querySelector(".text p").textContent = `${pictures.length} attachment${pictures.length > 1 ? "s" : ""}`;
  return waiting.appendChild(bubble);
}

function describe(message, isFirst) {
  if (message.error) return `Not sent. ${message.error}`;
  if (!isFirst) return "";
  return outbox.isSignedOut ? "Your session has ended." : outbox.note || "Sending…";
}

function showWaiting() {
  const unsent = listOwn();
  const messages = [...sent, ...unsent];
  for (const bubble of [...waiting.children]) if (!messages.some(({ key }) => key === bubble.dataset.key)) bubble.remove();
  for (const message of messages) {
    const bubble = waiting.querySelector(`[data-key="${message.key}"]`) ?? makeBubble(message);
    const isFirst = message === unsent[0];
    const [status, note] = [bubble.querySelector("[role=status]"), describe(message, isFirst)];
    if (status.textContent !== note) status.textContent = note; // screen readers repeat each write
    bubble.classList.toggle("refused", Boolean(message.error));
    bubble.classList.toggle("signed-out", isFirst && outbox.isSignedOut);
  }
}

function startOutbox() {
  outbox.addEventListener("change", showWaiting);
  outbox.addEventListener("sent", ({ detail }) => {
    if (detail.to === to) sent.push({ ...detail, sentAt: performance.now() });
    refresh();
  });
  outbox.addEventListener("refused", (event) => {
    const [message, ...others] = listOwn();
    if (message?.key !== event.detail) return;
    event.preventDefault(); // no toast
    if (!others.length && takeBack(message.key)) error.textContent = `Not sent. ${message.error}`;
    refresh();
  });
  document.addEventListener("refreshed", ({ detail: startedAt }) => {
    sent = sent.filter(({ id, sentAt }) => sentAt > startedAt && !document.getElementById(`t${id}`));
    showWaiting();
  });
  waiting.addEventListener("click", ({ target }) => {
    const [action, key] = [target.dataset.do, target.closest(".bubble")?.dataset.key];
    if (action === "retry") retry(key);
    if (action === "discard") discard(key);
    if (action === "edit") error.textContent = takeBack(key) ? "" : "Send or delete the text below first.";
    if (action) content.focus();
  });
  showWaiting();
}

startLog();
startOutbox();
form.dataset.autosave = nameOf(to);
form.autocomplete = "off"; // after Back, the browser would fill in a text that has been sent since
startAttaching(form);
startDropping(".chat-box");
// The form may hold a text from the server, or one that was typed before this module ran. An autosave is kept beside it.
const autosave = readAutosave(nameOf(to));
if (!isBlank(autosave) && !isBlank(read()) && autosave.content !== content.value) {
  enqueue({ ...autosave, to, url: location.pathname, error: "You wrote it earlier." });
} else if (!isBlank(autosave)) fill(autosave);
keep();
if (location.search.includes("tweet=")) history.replaceState(null, "", location.pathname); // a reload keeps the text
if (!isTouch && !location.hash) content.focus();

window.addEventListener("pageshow", ({ persisted }) => {
  if (!persisted) return;
  fill(readAutosave(nameOf(to))); // a later page of this chat may have sent the text
  showWaiting();
  refresh();
});
form.addEventListener("input", () => {
  error.textContent = "";
  keep();
});
form.addEventListener("submit", (event) => {
  event.preventDefault();
  if (event.submitter?.name === "carry") carry(event.submitter);
  else send();
});
content.addEventListener("keydown", (event) => {
  const isPlain = !event.shiftKey && !event.isComposing && event.keyCode !== COMPOSING;
  if (event.key !== "Enter" || !isPlain || (isTouch && !event.ctrlKey && !event.metaKey)) return;
  event.preventDefault();
  send();
});
