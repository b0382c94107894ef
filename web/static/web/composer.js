import { listAttachments, restoreAttachments, startAttaching, startDropping, uploadsOf } from "./attachments.js";
import { showAudience, startAudience } from "./audience.js";
import { closeDialog } from "./dialog.js";
import { dropAutosave, hasAutosave, readAutosave, readOwnAutosave, writeAutosave } from "./autosave.js";
import { startErrors } from "./composer_errors.js";
import { growFields } from "./growing.js";
import { gettext } from "./i18n.js";
import { fetchLengths, measure } from "./length.js";
import { fillPoll, readPoll } from "./poll_fields.js";
import { holdForm } from "./single_submit.js";
import { toast } from "./toast.js";

const DEBOUNCE_MS = 120;
const AUTOSAVE_FIELDS = ["content", "visibility", "content_warning", "language", "key", "opened", "opened_audience", "to_names", "reply_policy", "quote_policy"];
const DIALOG_SUFFIX = "-dialog";
const CHANGED_MESSAGE = gettext("Not posted yet, because you changed it");
const MENTION_OR_URL_PATTERN = /[@＠][\w.-]+|https?:\/\/\S+/g;
const RTL_PATTERN = /^\P{L}*(?=\p{L})[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/u;

// The edit form has no audience field, but has `messageLength` if it edits a direct message.
const isMessage = ({ elements: { visibility, content } }) => (visibility ? visibility.value === "mentioned" : "messageLength" in content.dataset);
const readRecipients = (form) => [...form.querySelectorAll(".recipient:has(:checked)")].map((name) => name.outerHTML).join("");
const isTyped = (field) => field?.value.trim() && field.value !== (field.dataset.opening ?? field.defaultValue);
const fillRecipients = (form, html) => (form.querySelector(".names").innerHTML = html);

// An autosave keeps its audience and recipients, so a private text never becomes public.
function restoreForm(form, key) {
  const textarea = form.elements.content;
  // Only the default value is the server's. Firefox puts its own into the field after a reload.
  const { value, defaultValue } = textarea;
  const isFilled = defaultValue !== textarea.dataset.opening || uploadsOf(form).length;
  if (isFilled && !form.matches("[data-stored]")) return; // the server has filled in the form
  const autosave = readAutosave(key);
  if (!("content" in autosave)) return;
  form.classList.add("used");
  autosave.opened ??= key.split("-")[2];
  for (const name of AUTOSAVE_FIELDS) {
    const field = form.elements[name];
    if (!field) continue; // a reply has no reply policy
    const isOffered = !field.options || [...field.options].some(({ value }) => value === autosave[name]);
    if (name in autosave && isOffered) field.value = autosave[name];
    else if (/^(group|choose)/.test(autosave[name])) field.add(new Option(field.dataset.label, "choose", false, true));
  }
  // The user may have typed before this module ran.
  if (value !== defaultValue && !autosave.content.startsWith(value)) textarea.value += `\n${value}`;
  if ("to" in autosave) fillRecipients(form, autosave.to);
  form.elements.sensitive.checked = Boolean(autosave.sensitive);
  if (form.elements.without_preview) form.elements.without_preview.checked = Boolean(autosave.without_preview);
  fillPoll(form, autosave.poll);
  restoreAttachments(form, autosave.pictures);
  if (autosave.pictures?.some(({ isRefused }) => isRefused)) saveForm(form, key);
  growFields(form);
}

function saveForm(form, key) {
  const hasText = isTyped(form.elements.content) || isTyped(form.elements.content_warning);
  const attachments = listAttachments(form);
  const poll = readPoll(form);
  if (!attachments.length && !poll && !hasText && !form.elements.opened) return dropAutosave(key);
  const autosave = Object.fromEntries(AUTOSAVE_FIELDS.map((name) => [name, form.elements[name]?.value]));
  writeAutosave(key, { ...autosave, to: readRecipients(form), pictures: attachments, poll, sensitive: form.elements.sensitive.checked, without_preview: form.elements.without_preview?.checked });
}

function showPostedTweet(form, xhr) {
  const [card, url] = [xhr.responseText, xhr.getResponseHeader("X-Posted")];
  if (location.pathname === "/compose") return location.assign(url); // this page has only the form
  if (form.elements.reply) import("./new_replies.js").then(({ showOwnReply }) => showOwnReply(card), () => {});
  if (url.startsWith("/messages/")) return toast(gettext("Sent"), { link: url, label: gettext("Open the chat") });
  if (!form.elements.reply && document.querySelector("[data-live]")?.dataset.live === "home") {
    document.querySelector("#feed > .empty")?.remove();
    // The page may show the tweet already, if an earlier response was lost.
    if (!document.getElementById(`t${url.split("/").pop()}`)) window.htmx.swap("#feed", card, { swapStyle: "afterbegin" });
  }
  toast(gettext("Posted"), { link: url, label: gettext("View") });
}

// Of the draft's buttons, only "Save draft" stays on the page.
function leaveDraft(url) {
  if (/^\/(compose|drafts)/.test(location.pathname)) location.replace(url);
  else if (url === "/drafts") toast(gettext("Draft saved"), { link: url, label: gettext("View") });
  else location.assign(url);
}

// This field buffers keystrokes until the form of the thread's next post has loaded. It is not sent.
function addTypeAheadField(form) {
  if (!form.querySelector(".type-ahead")) {
    const typeAheadField = Object.assign(document.createElement("textarea"), { className: "type-ahead", ariaLabel: gettext("Next part"), dir: "auto" });
    typeAheadField.oninput = typeAheadField.onkeydown = (event) => event.stopPropagation();
    form.querySelector(".tools").before(typeAheadField);
  }
  form.querySelector(".type-ahead").focus();
}

// A reply's prefilled mentions do not count as text.
function isEmpty(form) {
  const textarea = form.elements.content;
  const needsText = !form.querySelector(".attachments li, .parts, [data-optional]");
  return needsText && ["", textarea.dataset.opening.trim()].includes(textarea.value.trim());
}

function updateCounter(form) {
  const textarea = form.elements.content;
  const counter = form.querySelector(".counter");
  const numRemaining = isMessage(form) ? textarea.dataset.messageLength - [...textarea.value.trim()].length : textarea.dataset.length - measure(textarea.value);
  counter.textContent = numRemaining;
  counter.classList.toggle("far", numRemaining > 50);
  counter.classList.toggle("over", numRemaining < 0);
  form.querySelector("button:not([type])").disabled = numRemaining < 0 || isEmpty(form) || textarea.readOnly;
}

// dir="auto" gives each paragraph the direction of its first letter, even if that letter is in a mention.
function updateDirection(form) {
  const textarea = form.elements.content;
  const needsRtl = !RTL_PATTERN.test(textarea.value) && RTL_PATTERN.test(textarea.value.replace(MENTION_OR_URL_PATTERN, ""));
  textarea.dir = needsRtl ? "rtl" : "auto";
  if (form.elements.language) textarea.lang = form.elements.language.value;
}

function setLabel(form, label) {
  const button = form.querySelector("button:not([type])");
  button.dataset.label ||= button.textContent;
  button.textContent = label || (isMessage(form) && button.dataset.messageLabel) || form.elements.visibility?.selectedOptions[0]?.dataset.label || button.dataset.label;
  const heading = form.parentElement?.querySelector(".bar [data-label]");
  if (heading) heading.textContent = isMessage(form) ? heading.dataset.messageLabel : heading.dataset.label;
  showAudience(form);
}

function setSending(form, isSending) {
  setLabel(form, isSending && gettext("Sending…"));
  form.querySelector(".attachments").inert = isSending;
  form.elements.content.readOnly = isSending;
  updateCounter(form);
}

// Delays the submission until all uploads are ready. Changing the tweet or closing its dialog cancels it.
function waitForUploads(form) {
  const hasUploadIn = (targetState) => uploadsOf(form).some(({ state }) => state === targetState);
  let pendingUploads = [];
  let submitter;
  function stop(message) {
    if (!pendingUploads.length) return;
    pendingUploads = [];
    setLabel(form);
    if (message) toast(message, { role: "alert" });
  }
  form.addEventListener("htmx:confirm", (event) => {
    if (event.target !== form || !(hasUploadIn("failed") || hasUploadIn("working"))) return;
    submitter = event.detail.triggeringEvent.submitter;
    event.preventDefault();
    if (hasUploadIn("failed")) return toast(gettext("Not posted: an upload has failed. Remove it first."), { role: "alert" });
    pendingUploads = uploadsOf(form);
    setLabel(form, submitter?.name || !form.matches(".composer") ? gettext("Saves when ready…") : gettext("Posts when ready…"));
    form.closest("dialog")?.addEventListener("close", () => stop(gettext("Not posted. Your text is kept.")), { once: true });
  });
  window.addEventListener("beforeunload", (event) => pendingUploads.length && event.preventDefault());
  form.addEventListener("input", () => stop(CHANGED_MESSAGE));
  form.addEventListener("uploads", () => {
    updateCounter(form);
    if (pendingUploads.some(({ state }) => state === "removed")) stop(CHANGED_MESSAGE);
    if (!pendingUploads.length || hasUploadIn("working")) return;
    stop();
    if (submitter) submitter.click();
    else window.htmx.trigger(form, "submit");
  });
}

// If link_choice.js does not load, the author can still decline the preview.
function offerPreview(form) {
  const choice = form.querySelector(".link-choice");
  if (!choice) return;
  let moduleLoad;
  function update() {
    choice.hidden = !/:\/\/|[^\s.]\.\p{L}{2}/u.test(form.elements.content.value.replace(/@[\w.-]+@\S+/g, "")) && !form.elements.without_preview.checked;
    if (!choice.hidden) moduleLoad ||= import("./link_choice.js").then(({ startLinkChoice }) => startLinkChoice(form), () => {});
  }
  form.addEventListener("input", update);
  update();
}

function startTypingAids(form) {
  const textarea = form.elements.content;
  let timer;
  function update() {
    updateCounter(form);
    updateDirection(form);
    clearTimeout(timer);
    if (isMessage(form)) return;
    // If the request fails, the estimate is used.
    timer = setTimeout(() => fetchLengths(textarea.value).then(() => updateCounter(form), () => {}), DEBOUNCE_MS);
  }
  let lastInput, moduleLoad;
  textarea.addEventListener("input", (event) => {
    lastInput = event;
    if (/[@#＠＃]|[:：][\p{L}\d+-]/u.test(textarea.value)) moduleLoad ||= import("./complete.js").then(({ startCompleting }) => startCompleting(textarea, lastInput), () => {});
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
  fillRecipients(form, form.dataset.names);
  form.elements.key.value = crypto.randomUUID?.() || String(Math.random()).slice(2); // a new idempotency key
  setLabel(form);
  updateCounter(form);
  updateDirection(form);
  // The form folds now, and not under the next press. It stays open after Ctrl+Enter.
  if (document.activeElement !== form.elements.content) {
    if (form.contains(document.activeElement)) document.activeElement.blur();
    form.classList.remove("used");
  }
  growFields(form);
}

// The posted text may have begun in the page and continued in the dialog, or the other way round.
function dropPostedAutosaves(form) {
  const postedText = form.elements.content.value;
  const keys = listAttachments(form).map(({ key }) => key);
  dropAutosave(form.dataset.autosave, postedText); // a later dialog may have another text
  for (const name of [form.dataset.topic, form.dataset.topic + DIALOG_SUFFIX]) {
    const { content = "", pictures: attachments = [] } = readOwnAutosave(name) ?? {};
    if ((content || attachments.length) && postedText.startsWith(content) && attachments.every(({ key }) => keys.includes(key))) dropAutosave(name);
  }
}

function clearPostedForms(form, skippedForm) {
  const postedText = form.elements.content.value;
  const recipients = form.elements.reply && isMessage(form) && readRecipients(form);
  for (const other of document.querySelectorAll(`.composer[data-topic="${form.dataset.topic}"]`)) {
    if (other === skippedForm) continue;
    if (recipients) other.dataset.names = recipients; // removed recipients stay removed
    const isPosted = postedText.startsWith(other.elements.content.value) || isEmpty(other);
    if (other === form || (isPosted && !readOwnAutosave(other.dataset.autosave))) clear(other);
    else saveForm(other, other.dataset.autosave);
  }
}

// If to_line.js does not load, the To line works as it does without scripts.
function watchAudience(form) {
  let moduleLoad;
  function update() {
    setLabel(form);
    if (isMessage(form)) moduleLoad ||= import("./to_line.js").then(({ startToLine }) => startToLine(form), () => {});
  }
  form.elements.visibility.addEventListener("change", update);
  update();
}

// The poll and warning buttons toggle their fields, but never hide a field that has text.
function startTools(form) {
  form.querySelector(".emoji-tool").addEventListener("click", () => import("./emoji.js").then(({ toggleEmoji }) => toggleEmoji(form), () => {}));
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
  const textarea = form.elements.content;
  // The dialog may begin with the page's text, but has its own autosave: the page below may have the same composer.
  const topic = (form.dataset.topic = form.dataset.autosave);
  if (form.closest("dialog") && !form.elements.opened) form.dataset.autosave += DIALOG_SUFFIX;
  const key = form.dataset.autosave;
  form.autocomplete = "off"; // after Back, the browser's copy may be older than the autosave
  if (form.elements.opened?.value.startsWith("new")) import("./next_part.js").then(({ saveOnLeaving }) => saveOnLeaving(form));
  // The form stays expanded, or the page would move under the next press.
  for (const name of ["focusin", "input", "uploads"]) form.addEventListener(name, () => form.classList.add("used"));
  startAudience(form);
  startErrors(form);
  startAttaching(form);
  form.dataset.names = readRecipients(form);
  restoreForm(form, hasAutosave(key) ? key : topic);
  watchAudience(form);
  if (textarea.autofocus) textarea.selectionStart = textarea.value.length;
  startTypingAids(form);
  waitForUploads(form);
  // Another page may have changed the autosave or the draft while the browser cached this page for Back.
  let savedAt;
  window.addEventListener("pagehide", () => (savedAt = readOwnAutosave(key)?.savedAt));
  window.addEventListener("pageshow", ({ persisted }) => {
    if (!persisted || !form.isConnected) return;
    if (form.elements.opened || (savedAt && savedAt !== readOwnAutosave(key)?.savedAt)) return location.reload();
    if (!isEmpty(form)) return;
    restoreForm(form, key);
    setLabel(form);
    updateCounter(form);
  });
  form.addEventListener("input", () => saveForm(form, key));
  form.addEventListener("keydown", (event) => {
    const isTyping = event.target.matches("textarea, input");
    if (isTyping && event.key === "Enter" && (event.ctrlKey || event.metaKey) && !isEmpty(form)) window.htmx.trigger(form, "submit");
  });
  // htmx submits the button that has the focus, which may have moved while uploads finished.
  form.addEventListener("htmx:configRequest", ({ detail }) => {
    const action = detail.triggeringEvent?.submitter?.value;
    if (action) detail.formData.set("do", action);
    else detail.formData.delete("do");
  });
  form.addEventListener("htmx:beforeRequest", ({ target, detail }) => {
    if (target !== form) return;
    setSending(form, true);
    if (detail.requestConfig.formData.get("do") === "add") addTypeAheadField(form);
  });
  form.addEventListener("htmx:afterRequest", async ({ target, detail }) => {
    if (target !== form) return;
    setSending(form, false);
    const typeAheadField = form.querySelector(".type-ahead");
    if (!detail.successful && typeAheadField?.value === "") {
      typeAheadField.remove();
      textarea.focus();
    }
    if (!detail.successful) return;
    dropPostedAutosaves(form);
    const nextUrl = detail.xhr.getResponseHeader("X-Location");
    const isContinued = nextUrl?.includes("opened=new");
    if (form.elements.opened || isContinued) holdForm(form);
    if (form.elements.opened && !isContinued) {
      setSending(form, true); // until the next page has loaded
      if (form.closest("dialog")) await closeDialog();
      return leaveDraft(nextUrl);
    }
    if (isContinued) {
      clearPostedForms(form, form);
      for (const child of form.children) child.inert = child !== typeAheadField; // the form must not be sent again
      return import("./next_part.js").then(({ openNextPost }) => openNextPost(form, nextUrl)).catch(() => leaveDraft(nextUrl));
    }
    for (const upload of uploadsOf(form)) upload.remove();
    clearPostedForms(form);
    if (form.closest("dialog")) await closeDialog();
    if (nextUrl) leaveDraft(nextUrl);
    else showPostedTweet(form, detail.xhr);
  });
}

function prepareAll(root) {
  for (const form of root.querySelectorAll("form:has(.counter):not([data-ready])")) {
    form.dataset.ready = "yes";
    form.addEventListener("focusin", () => import("./keyboard.js").catch(() => {}), { once: true });
    startTools(form);
    if (form.matches(".composer")) prepare(form);
    else for (const start of [startAttaching, startTypingAids, waitForUploads]) start(form);
  }
}

// A form's template loads this module, and forms.js does so for a form in the dialog.
startDropping(".composer, form:has(.edited-media)");
prepareAll(document);
document.addEventListener("htmx:load", (event) => prepareAll(event.target.parentElement || document));
