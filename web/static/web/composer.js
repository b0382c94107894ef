// The composer: counts as the server does, and keeps what was typed.
import { startCompleting } from "./complete.js";
import { showOwnReply } from "./threads.js";
import { toast } from "./toast.js";

const MOST = 280;
const LINK = /https?:\/\/[^\s]+|(?<![@\w.-])(?:[a-z0-9-]+\.)+[a-z]{2,}(?:\/[^\s]*)?/gi;
const LIGHT = /[\0-\u10ff\u2000-\u200d\u2010-\u201f\u2032-\u2037]/u;
const graphemes = window.Intl?.Segmenter && new Intl.Segmenter(undefined, { granularity: "grapheme" });

const EMOJI = /\p{Extended_Pictographic}|\p{Regional_Indicator}|\u20e3/u;

// The server has the last word: it knows all top-level domains. Here "node.js" counts as what it may be at least.
export function measure(text) {
  const rest = text.trim().normalize("NFC").replace(LINK, "");
  let length = 0;
  for (const link of text.match(LINK) || []) length += /^http/i.test(link) ? 23 : Math.min(23, link.length);
  for (const { segment } of graphemes ? graphemes.segment(rest) : [...rest].map((segment) => ({ segment }))) {
    if (EMOJI.test(segment)) length += 2;
    else for (const character of segment) length += LIGHT.test(character) ? 1 : 2;
  }
  return length;
}

const KEPT = ["content", "visibility", "content_warning", "key"];

const readDraft = (key) => JSON.parse(localStorage.getItem(key) || "{}");

// A draft keeps its audience and its warning: a text for few must not become one for all.
function restore(form, key) {
  const text = form.elements.content;
  if (text.value !== text.dataset.opening) return; // the server brought back what was typed
  const draft = readDraft(key);
  for (const name of KEPT) if (draft[name]) form.elements[name].value = draft[name];
  if (draft.content_warning) form.querySelector("details.warning").open = true;
}

function keep(form, key) {
  const text = form.elements.content;
  if (!text.value.trim() || text.value === text.dataset.opening) return localStorage.removeItem(key);
  const draft = Object.fromEntries(KEPT.map((name) => [name, form.elements[name].value]));
  localStorage.setItem(key, JSON.stringify(draft));
}

// The new tweet goes where the page would show it: into the home feed, or among the thread's replies.
function show(form, card) {
  const address = card.match(/class="when" href="([^"]+)"/)[1];
  if (location.pathname === "/compose") return location.assign(address); // there is nothing else on it
  if (form.elements.reply) showOwnReply(card);
  else if (document.querySelector("[data-live]")?.dataset.live === "home") {
    document.querySelector("#feed > .empty")?.remove();
    window.htmx.swap("#feed", card, { swapStyle: "afterbegin" });
  }
  toast("Posted", { link: address, label: "View" });
}

// The characters that are left, beside a button that works only for a text that can be posted.
function showLeft(form) {
  const text = form.elements.content;
  const counter = form.querySelector(".counter");
  const left = MOST - measure(text.value);
  counter.textContent = String(left);
  counter.classList.toggle("over", left < 0);
  const isEmpty = ["", text.dataset.opening.trim()].includes(text.value.trim());
  form.querySelector("button:not([type])").disabled = left < 0 || isEmpty;
}

// The dialog and the page may show the same draft.
function clear(form) {
  form.reset();
  form.querySelector("details.warning").open = false;
  form.elements.content.value = "";
  form.elements.key.value = crypto.randomUUID?.() || String(Math.random()).slice(2); // the same text may be posted again
  showLeft(form);
}

function prepare(form) {
  if (form.dataset.ready) return;
  form.dataset.ready = "yes";
  const text = form.elements.content;
  const key = `draft ${document.body.dataset.visitor} ${form.dataset.draft}`;
  restore(form, key);
  startCompleting(text);
  form.addEventListener("input", () => {
    showLeft(form);
    keep(form, key);
  });
  form.addEventListener("keydown", (event) => {
    const isTyping = event.target.matches("textarea, input");
    if (isTyping && event.key === "Enter" && (event.ctrlKey || event.metaKey)) form.requestSubmit();
  });
  form.addEventListener("htmx:beforeRequest", ({ target }) => {
    if (target === form) text.readOnly = true;
  });
  form.addEventListener("htmx:afterRequest", ({ target, detail }) => {
    if (target !== form) return;
    text.readOnly = false;
    if (!detail.successful) return;
    const posted = text.value; // another text may stand in the dialog, or in the page below it
    if (readDraft(key).content === posted) localStorage.removeItem(key);
    for (const other of document.querySelectorAll(`form.composer[data-draft="${form.dataset.draft}"]`)) {
      if (posted.startsWith(other.elements.content.value)) clear(other);
      else keep(other, key);
    }
    form.closest("dialog")?.close();
    show(form, detail.xhr.responseText);
  });
  showLeft(form);
}

function prepareAll(root) {
  for (const form of root.querySelectorAll("form.composer")) prepare(form);
  for (const edited of root.querySelectorAll("form.form:has(.counter)")) {
    showLeft(edited);
    edited.oninput = () => showLeft(edited);
  }
}

export function startComposers() {
  prepareAll(document);
  document.addEventListener("htmx:load", (event) => prepareAll(event.target.parentElement || document));
}
