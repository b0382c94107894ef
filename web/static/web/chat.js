// The form of an open chat. It autosaves the text, passes messages to the outbox, and shows the unsent messages.
import { listAttachments, restoreAttachments, startAttaching, startDropping, uploadsOf } from "./attachments.js";
import { dropAutosave, readAutosave, writeAutosave } from "./autosave.js";
import { refresh, scrollToEnd, startLog } from "./chat_log.js";
import { growFields } from "./growing.js";
import { gettext, ngettext } from "./i18n.js";
import { updateMessage, discard, enqueue, listUnsent, outbox, retry } from "./outbox.js";

const COUNTER_THRESHOLD = 100; // the counter appears when this many characters remain
const IME_KEY_CODE = 229; // see complete.js
const MOVED_MESSAGE = gettext("It was written for the other chat.");

const form = document.getElementById("chat-box");
const { content, left: counter, sensitive } = form.elements;
const to = form.elements.to.value; // the recipients' ids, which also identify the chat's autosave
const error = document.getElementById("chat-error");
const unsentList = document.getElementById("outbox");
const isTouch = matchMedia("(pointer: coarse)").matches;
let sentMessages = []; // messages that the server has but the list may not show yet

const autosaveNameOf = (ids) => `chat-${ids}`;
const readForm = () => ({ content: content.value, pictures: listAttachments(form), sensitive: sensitive.checked });
const isBlank = ({ content = "", pictures = [] }) => !content.trim() && !pictures.length;
const listUnsentInChat = () => listUnsent().filter((message) => message.to === to);
const countRemaining = () => form.dataset.maxLength - [...content.value.trim().normalize("NFC")].length;

function fillForm(message) {
  content.value = message.content ?? "";
  sensitive.checked = Boolean(message.sensitive);
  restoreAttachments(form, message.pictures);
  growFields(form);
  saveForm();
}

function saveForm() {
  if (isBlank(readForm())) dropAutosave(autosaveNameOf(to));
  else writeAutosave(autosaveNameOf(to), readForm());
  counter.value = countRemaining();
  counter.hidden = countRemaining() > COUNTER_THRESHOLD;
  counter.classList.toggle("error", countRemaining() < 0);
}

function findProblem() {
  if (document.querySelector("#unreachable-notice p")) return gettext("Not sent: somebody in this chat can't get it.");
  if (countRemaining() < 0) return ngettext("Not sent: a message has at most %(num)s character.", "Not sent: a message has at most %(num)s characters.", Number(form.dataset.maxLength));
  if (uploadsOf(form).some(({ state }) => state === "failed")) return gettext("Not sent: an upload has failed. Remove it first.");
  return "";
}

function send() {
  content.focus();
  if (isBlank(readForm())) return;
  error.textContent = findProblem();
  if (error.textContent) return;
  enqueue({ ...readForm(), content: content.value.trim(), to, url: location.pathname }, uploadsOf(form));
  fillForm({});
  scrollToEnd();
}

// Moves unsent messages to the chat with the remaining recipients, where the user must send them again.
function moveToChat({ value: recipientIds, formAction }) {
  const url = new URL(formAction).pathname;
  for (const { key } of listUnsentInChat()) updateMessage(key, { to: recipientIds, url, error: MOVED_MESSAGE });
  if (isBlank(readAutosave(autosaveNameOf(recipientIds)))) writeAutosave(autosaveNameOf(recipientIds), readForm());
  else if (!isBlank(readForm())) enqueue({ ...readForm(), to: recipientIds, url, error: MOVED_MESSAGE });
  fillForm({});
  location.assign(url);
}

// A message returns to the form only if the form is empty, so that no typed text is overwritten.
function moveToForm(key) {
  if (!isBlank(readForm())) return false;
  fillForm(listUnsentInChat().find((message) => message.key === key));
  discard(key);
  return true;
}

function makeBubble({ key, content, pictures }) {
  const bubble = document.getElementById("unsent").content.firstElementChild.cloneNode(true);
  bubble.dataset.key = key;
  bubble.querySelector(".content").textContent = content;
  if (pictures.length) bubble.querySelector(".text p").textContent = ngettext("%(num)s attachment", "%(num)s attachments", pictures.length);
  return unsentList.appendChild(bubble);
}

function describeStatus(message, isFirst) {
  if (message.error) return gettext("Not sent. %(reason)s", { reason: message.error });
  if (!isFirst) return "";
  return outbox.isSignedOut ? gettext("Your session has ended.") : outbox.note || gettext("Sending…");
}

function renderUnsent() {
  const unsent = listUnsentInChat();
  const messages = [...sentMessages, ...unsent];
  for (const bubble of [...unsentList.children]) if (!messages.some(({ key }) => key === bubble.dataset.key)) bubble.remove();
  for (const message of messages) {
    const bubble = unsentList.querySelector(`[data-key="${message.key}"]`) ?? makeBubble(message);
    const isFirst = message === unsent[0];
    const [status, note] = [bubble.querySelector("[role=status]"), describeStatus(message, isFirst)];
    if (status.textContent !== note) status.textContent = note; // screen readers announce each write
    bubble.classList.toggle("refused", Boolean(message.error));
    bubble.classList.toggle("signed-out", isFirst && outbox.isSignedOut);
  }
}

function startOutbox() {
  outbox.addEventListener("change", renderUnsent);
  outbox.addEventListener("sent", ({ detail }) => {
    if (detail.to === to) sentMessages.push({ ...detail, sentAt: performance.now() });
    refresh();
  });
  outbox.addEventListener("refused", (event) => {
    const [message, ...others] = listUnsentInChat();
    if (message?.key !== event.detail) return;
    event.preventDefault(); // no toast
    if (!others.length && moveToForm(message.key)) error.textContent = describeStatus(message);
    refresh();
  });
  document.addEventListener("refreshed", ({ detail: startedAt }) => {
    sentMessages = sentMessages.filter(({ id, sentAt }) => sentAt > startedAt && !document.getElementById(`t${id}`));
    renderUnsent();
  });
  unsentList.addEventListener("click", ({ target }) => {
    const [action, key] = [target.dataset.do, target.closest(".bubble")?.dataset.key];
    if (action === "retry") retry(key);
    if (action === "discard") discard(key);
    if (action === "edit") error.textContent = moveToForm(key) ? "" : gettext("Send or delete the text below first.");
    if (action) content.focus();
  });
  renderUnsent();
}

startLog();
startOutbox();
form.dataset.autosave = autosaveNameOf(to);
form.autocomplete = "off"; // after Back, the browser would fill in a text that has been sent since
startAttaching(form);
startDropping(".chat-box");
// The form may hold a text from the server, or a text that was typed before this module ran.
// A different autosaved text then becomes an unsent message, so that neither text is lost.
const autosave = readAutosave(autosaveNameOf(to));
if (!isBlank(autosave) && !isBlank(readForm()) && autosave.content !== content.value) {
  enqueue({ ...autosave, to, url: location.pathname, error: gettext("You wrote it earlier.") });
} else if (!isBlank(autosave)) fillForm(autosave);
saveForm();
if (location.search.includes("tweet=")) history.replaceState(null, "", location.pathname); // or a reload would add the link again
if (!isTouch && !location.hash) content.focus();

window.addEventListener("pageshow", ({ persisted }) => {
  if (!persisted) return;
  fillForm(readAutosave(autosaveNameOf(to))); // a later page of this chat may have sent the text
  renderUnsent();
  refresh();
});
form.addEventListener("input", () => {
  error.textContent = "";
  saveForm();
});
form.addEventListener("submit", (event) => {
  event.preventDefault();
  if (event.submitter?.name === "carry") moveToChat(event.submitter);
  else send();
});
content.addEventListener("keydown", (event) => {
  const isPlain = !event.shiftKey && !event.isComposing && event.keyCode !== IME_KEY_CODE;
  if (event.key !== "Enter" || !isPlain || (isTouch && !event.ctrlKey && !event.metaKey)) return;
  event.preventDefault();
  send();
});
