// The composer: counts as the server does, and keeps what was typed.
import { listPictures, restorePictures, startAttaching, startDropping, uploadsOf } from "./attachments.js";
import { closeDialog } from "./dialog.js";
import { dropAutosave, hasAutosave, readAutosave, readOwnAutosave, writeAutosave } from "./autosave.js";
import { askLengths, measure } from "./length.js";
import { fillPoll, readPoll } from "./poll_fields.js";
import { showOwnReply } from "./new_replies.js";
import { toast } from "./toast.js";

const MOST = 280;
const PAUSE = 120;
const KEPT = ["content", "visibility", "content_warning", "language", "key", "to_names"];
const IN_DIALOG = "-dialog";
const CHANGED = "Not posted yet, because you changed it";
const WITHOUT_DIRECTION = /[@＠][\w.-]+|https?:\/\/\S+/g;
const RIGHT_TO_LEFT = /^\P{L}*(?=\p{L})[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/u;

// The form that edits has no audience, and has the length of a message only for one.
const isMessage = ({ elements: { visibility, content } }) => (visibility ? visibility.value === "mentioned" : "messageLength" in content.dataset);
const readNames = (form) => [...form.querySelectorAll(".recipient:has(:checked)")].map((name) => name.outerHTML).join("");
const fillNames = (form, html) => (form.querySelector(".names").innerHTML = html);

// An autosave keeps its audience, recipients and warning: a text for few must not become one for all.
function restore(form, key) {
  const text = form.elements.content;
  const isFilled = text.value !== text.dataset.opening || uploadsOf(form).length;
  if (isFilled && !form.matches("[data-stored]")) return; // the server brought back what was typed
  const autosave = readAutosave(key);
  if (!("content" in autosave)) return;
  form.classList.add("used");
  for (const name of KEPT) {
    const field = form.elements[name];
    const isOffered = !field.options || [...field.options].some(({ value }) => value === autosave[name]);
    if (name in autosave && isOffered) field.value = autosave[name];
  }
  if ("to" in autosave) fillNames(form, autosave.to);
  form.elements.sensitive.checked = Boolean(autosave.sensitive);
  if (form.elements.without_preview) form.elements.without_preview.checked = Boolean(autosave.without_preview);
  fillPoll(form, autosave.poll);
  restorePictures(form, autosave.pictures);
}

function keep(form, key) {
  const text = form.elements.content;
  const pictures = listPictures(form);
  const poll = readPoll(form);
  if (!pictures.length && !poll && (!text.value.trim() || text.value === text.dataset.opening)) return dropAutosave(key);
  const autosave = Object.fromEntries(KEPT.map((name) => [name, form.elements[name].value]));
  writeAutosave(key, { ...autosave, to: readNames(form), pictures, poll, sensitive: form.elements.sensitive.checked, without_preview: form.elements.without_preview?.checked });
}

// The new tweet goes where the page would show it: into the home feed, or among the thread's replies.
function show(form, xhr) {
  const [card, address] = [xhr.responseText, xhr.getResponseHeader("X-Posted")];
  if (location.pathname === "/compose") return location.assign(address); // there is nothing else on it
  if (form.elements.reply) showOwnReply(card);
  if (address.startsWith("/messages/")) return toast("Sent", { link: address, label: "Open the chat" });
  if (!form.elements.reply && document.querySelector("[data-live]")?.dataset.live === "home") {
    document.querySelector("#feed > .empty")?.remove();
    window.htmx.swap("#feed", card, { swapStyle: "afterbegin" });
  }
  toast("Posted", { link: address, label: "View" });
}

// A draft was saved or posted. Only "Save draft" lets people go on reading.
function goOn(address) {
  if (/^\/(compose|drafts)/.test(location.pathname)) location.replace(address);
  else if (address === "/drafts") toast("Draft saved", { link: address, label: "View" });
  else location.assign(address);
}

// This field takes the keys until the form of a thread's next part is there. It is not sent.
function offerNextPart(form) {
  if (!form.querySelector(".early")) {
    const early = Object.assign(document.createElement("textarea"), { className: "early", ariaLabel: "Next part", dir: "auto" });
    early.oninput = early.onkeydown = (event) => event.stopPropagation();
    form.querySelector(".tools").before(early);
  }
  form.querySelector(".early").focus();
}

// The names that a reply begins with are no text.
function isEmpty(form) {
  const text = form.elements.content;
  const needsText = !form.querySelector(".attachments li, .parts, [data-optional]");
  return needsText && ["", text.dataset.opening.trim()].includes(text.value.trim());
}

// The characters that are left, beside a button that works only for a text that can be posted.
function showLeft(form) {
  const text = form.elements.content;
  const counter = form.querySelector(".counter");
  const left = isMessage(form) ? text.dataset.messageLength - [...text.value.trim()].length : MOST - measure(text.value);
  counter.textContent = String(left);
  counter.classList.toggle("over", left < 0);
  form.querySelector("button:not([type])").disabled = left < 0 || isEmpty(form) || text.readOnly;
}

// "auto" gives each paragraph the direction of its first letter, but takes that of a mention, too.
function showWriting(form) {
  const text = form.elements.content;
  const isMisled = !RIGHT_TO_LEFT.test(text.value) && RIGHT_TO_LEFT.test(text.value.replace(WITHOUT_DIRECTION, ""));
  text.dir = isMisled ? "rtl" : "auto";
  if (form.elements.language) text.lang = form.elements.language.value;
}

// Without a `label`, the button gets its own again.
function showLabel(form, label) {
  const button = form.querySelector("button:not([type])");
  button.dataset.label ||= button.textContent;
  button.textContent = label || (isMessage(form) && button.dataset.messageLabel) || button.dataset.label;
}

function showSending(form, isSending) {
  showLabel(form, isSending && "Sending…");
  form.querySelector(".attachments").inert = isSending;
  form.elements.content.readOnly = isSending;
  showLeft(form);
}

// A press takes effect when all uploads are ready. Changing the tweet or closing its dialog cancels it.
function waitForUploads(form) {
  const has = (wanted) => uploadsOf(form).some(({ state }) => state === wanted);
  let awaited = [];
  let pressed;
  function stop(message) {
    if (!awaited.length) return;
    awaited = [];
    showLabel(form);
    if (message) toast(message);
  }
  form.addEventListener("htmx:confirm", (event) => {
    if (event.target !== form || !(has("failed") || has("working"))) return;
    pressed = event.detail.triggeringEvent.submitter;
    event.preventDefault();
    if (has("failed")) return toast("Not posted: an upload has failed. Remove it first.");
    awaited = uploadsOf(form);
    showLabel(form, pressed?.name || !form.matches(".composer") ? "Saves when ready…" : "Posts when ready…");
    form.closest("dialog")?.addEventListener("close", () => stop("Not posted. Your text is kept."), { once: true });
  });
  window.addEventListener("beforeunload", (event) => awaited.length && event.preventDefault());
  form.addEventListener("input", () => stop(CHANGED));
  form.addEventListener("uploads", () => {
    showLeft(form);
    if (awaited.some(({ state }) => state === "removed")) stop(CHANGED);
    if (!awaited.length || has("working")) return;
    stop();
    form.requestSubmit(pressed);
  });
}

// If its module does not load, the author can still decline the preview.
function offerPreview(form) {
  const choice = form.querySelector(".link-choice");
  if (!choice) return;
  let loading;
  function update() {
    choice.hidden = !/:\/\/|[^\s.]\.\p{L}{2}/u.test(form.elements.content.value) && !form.elements.without_preview.checked;
    if (!choice.hidden) loading ||= import("./link_choice.js").then(({ startLinkChoice }) => startLinkChoice(form), () => {});
  }
  form.addEventListener("input", update);
  update();
}

// Suggestions, the counter and the direction, for a new text or an edited one.
function assist(form) {
  const text = form.elements.content;
  let waiting;
  function update() {
    showLeft(form);
    showWriting(form);
    clearTimeout(waiting);
    if (isMessage(form)) return;
    // Without an answer the estimate stays.
    waiting = setTimeout(() => askLengths(text.value).then(() => showLeft(form), () => {}), PAUSE);
  }
  let typing, completing;
  text.addEventListener("input", (event) => {
    typing = event;
    if (/[@#＠＃]|[:：][\w+-]/.test(text.value)) completing ||= import("./complete.js").then(({ startCompleting }) => startCompleting(text, typing), () => {});
  });
  form.addEventListener("input", update);
  update();
  offerPreview(form);
}

function clear(form) {
  const language = form.elements.language.value;
  form.reset();
  form.querySelector(".link-choice")?.toggleAttribute("hidden", true);
  fillPoll(form);
  form.elements.language.value = language;
  form.querySelector("details.warning").open = false;
  form.elements.content.value = form.elements.content.dataset.opening;
  form.elements.to_names.value = "";
  fillNames(form, form.dataset.names);
  form.elements.key.value = crypto.randomUUID?.() || String(Math.random()).slice(2); // the same text may be posted again
  showLabel(form);
  showLeft(form);
  showWriting(form);
}

// The posted text may have begun in the page and gone on in the dialog, or the other way round.
function dropPosted(form) {
  const posted = form.elements.content.value;
  const keys = listPictures(form).map(({ key }) => key);
  dropAutosave(form.dataset.autosave, posted); // a later dialog may have another text
  for (const name of [form.dataset.topic, form.dataset.topic + IN_DIALOG]) {
    const { content = "", pictures = [] } = readOwnAutosave(name) ?? {};
    if ((content || pictures.length) && posted.startsWith(content) && pictures.every(({ key }) => keys.includes(key))) dropAutosave(name);
  }
}

function clearPosted(form, spared) {
  const posted = form.elements.content.value;
  const names = form.elements.reply && isMessage(form) && readNames(form);
  for (const other of document.querySelectorAll(`.composer[data-topic="${form.dataset.topic}"]`)) {
    if (other === spared) continue;
    if (names) other.dataset.names = names; // a removed name stays out
    const isPosted = posted.startsWith(other.elements.content.value) || isEmpty(other);
    if (other === form || (isPosted && !readOwnAutosave(other.dataset.autosave))) clear(other);
    else keep(other, other.dataset.autosave);
  }
}

// If its module does not load, the To line works as it does without scripts.
function followAudience(form) {
  let loading;
  function update() {
    showLabel(form);
    if (isMessage(form)) loading ||= import("./to_line.js").then(({ startToLine }) => startToLine(form), () => {});
  }
  form.elements.visibility.addEventListener("change", update);
  update();
}

// The tools for the poll and the warning lead to their fields. They hide no field that has a text.
function startTools(form) {
  for (const tool of form.querySelectorAll("[data-shows]")) {
    tool.addEventListener("click", (event) => {
      const field = form.elements[tool.dataset.shows];
      event.preventDefault();
      tool.open = !tool.open || Boolean(field.value);
      (tool.open ? field : form.elements.content).focus();
    });
  }
}

function prepare(form) {
  const text = form.elements.content;
  // The dialog may begin with the page's text, but has its own autosave: the page below may have the same composer.
  const topic = (form.dataset.topic = form.dataset.autosave);
  if (form.closest("dialog") && !form.elements.opened) form.dataset.autosave += IN_DIALOG;
  const key = form.dataset.autosave;
  if (form.elements.opened?.value === "new") import("./next_part.js").then(({ saveOnLeaving }) => saveOnLeaving(form));
  // On a phone it stays unfolded, or the page would move under the next press.
  for (const name of ["focusin", "input", "uploads"]) form.addEventListener(name, () => form.classList.add("used"));
  startTools(form);
  startAttaching(form);
  form.dataset.names = readNames(form);
  restore(form, hasAutosave(key) ? key : topic);
  followAudience(form);
  if (text.autofocus) text.selectionStart = text.value.length;
  assist(form);
  waitForUploads(form);
  // Another page may have written the autosave while the browser kept this one for Back.
  window.addEventListener("pageshow", ({ persisted }) => {
    if (!persisted || !form.isConnected || !isEmpty(form)) return;
    restore(form, key);
    showLeft(form);
  });
  form.addEventListener("input", () => keep(form, key));
  form.addEventListener("keydown", (event) => {
    const isTyping = event.target.matches("textarea, input");
    if (isTyping && event.key === "Enter" && (event.ctrlKey || event.metaKey) && !isEmpty(form)) form.requestSubmit();
  });
  // htmx names the button that has the focus, which may have moved while uploads finished.
  form.addEventListener("htmx:configRequest", ({ detail }) => {
    const action = detail.triggeringEvent?.submitter?.value;
    if (action) detail.formData.set("do", action);
    else detail.formData.delete("do");
  });
  form.addEventListener("htmx:beforeRequest", ({ target, detail }) => {
    if (target !== form) return;
    showSending(form, true);
    if (detail.requestConfig.formData.get("do") === "add") offerNextPart(form);
  });
  form.addEventListener("htmx:afterRequest", async ({ target, detail }) => {
    if (target !== form) return;
    showSending(form, false);
    const early = form.querySelector(".early");
    if (!detail.successful && early?.value === "") {
      early.remove();
      text.focus();
    }
    if (!detail.successful) return;
    dropPosted(form);
    const next = detail.xhr.getResponseHeader("X-Location");
    const isContinued = next?.endsWith("opened=new");
    if (form.elements.opened && !isContinued) {
      showSending(form, true); // until the next page is there
      if (form.closest("dialog")) await closeDialog();
      return goOn(next);
    }
    if (isContinued) {
      clearPosted(form, form);
      for (const child of form.children) child.inert = child !== early; // it must not be sent again
      return import("./next_part.js").then(({ openNextPart }) => openNextPart(form, next)).catch(() => goOn(next));
    }
    for (const upload of uploadsOf(form)) upload.remove();
    clearPosted(form);
    if (form.closest("dialog")) await closeDialog();
    if (next) goOn(next);
    else show(form, detail.xhr);
  });
}

function prepareAll(root) {
  for (const form of root.querySelectorAll("form:has(.counter):not([data-ready])")) {
    form.dataset.ready = "yes";
    if (form.matches(".composer")) prepare(form);
    else for (const start of [startAttaching, assist, waitForUploads]) start(form);
  }
}

// A form's template loads this module, and dialog.js does so for a form in the dialog.
startDropping(".composer, form:has(.edited-media)");
prepareAll(document);
document.addEventListener("htmx:load", (event) => prepareAll(event.target.parentElement || document));
