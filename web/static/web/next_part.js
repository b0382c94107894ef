// Opens the form for a thread's next post. "Add to thread" replaces only the form and not the page,
// because keystrokes during a page load would be lost.
import { uploadsOf } from "./attachments.js";
import { dropAutosave, hasAutosave, readOwnAutosave, writeAutosave } from "./autosave.js";
import { gettext, language } from "./i18n.js";
import { readReason } from "./reasons.js";
import { request } from "./requests.js";
import { toast } from "./toast.js";

// Rejects if the draft's page at `url` can't be loaded.
export async function openNextPost(form, url) {
  const response = await fetch(url);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const nextForm = page.querySelector("main .composer");
  if (!nextForm) throw new Error(`no draft: ${response.status}`);
  await addStyles(page);
  const textarea = nextForm.elements.content;
  const typedText = form.querySelector(".type-ahead").value;
  if (!form.isConnected || form.closest("dialog:not([open])")) {
    textarea.value = typedText;
    if (typedText.trim()) writeAutosave(nextForm.dataset.autosave, { content: typedText });
    return saveAndNotify(nextForm);
  }

  form.replaceWith(nextForm);
  window.htmx.process(nextForm);
  window.htmx.trigger(nextForm, "htmx:load");
  textarea.value += typedText;
  textarea.dispatchEvent(new Event("input", { bubbles: true }));
  textarea.focus();
  updateUrl(url, nextForm);
}

// Saves this post in the draft when the user closes the dialog or follows a link. The earlier posts are already saved.
export function saveOnLeaving(form) {
  const isOpen = () => form.isConnected && !form.elements.content.readOnly;
  const dialog = form.closest("dialog");
  if (dialog && !dialog.open) return saveAndNotify(form);
  if (dialog) return dialog.addEventListener("close", () => isOpen() && saveAndNotify(form), { once: true });
  document.addEventListener("click", async (event) => {
    const link = event.target.closest("a[href^='/']");
    const staysHere = event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || link?.target;
    if (!link || staysHere || !isOpen() || !hasAutosave(form.dataset.autosave)) return;
    event.preventDefault();
    const problem = await save(form);
    // Translators: The value is a sentence that begins with "Your last part is not in the draft".
    if (!problem || confirm(gettext("%(problem)s. Leave anyway?", { problem }))) location.assign(link.href);
  });
}

async function saveAndNotify(form) {
  const draftUrl = form.getAttribute("action");
  const problem = await save(form);
  if (problem) toast(problem, { link: draftUrl, label: gettext("Open it"), role: "alert" });
  else toast(gettext("Draft saved"), { link: draftUrl, label: gettext("View") });
}

// Saves the post in the draft. On a failure, it resolves to the problem, and the post remains in its autosave.
async function save(form) {
  const { autosave } = form.dataset;
  if (!hasAutosave(autosave)) return undefined;
  if (!form.querySelector("[value=save]")) return gettext("Your last part is not in the draft: it would change a scheduled thread");
  const hasUploadIn = (targetState) => uploadsOf(form).some(({ state }) => state === targetState);
  while (hasUploadIn("working")) await new Promise((resolve) => form.addEventListener("uploads", resolve, { once: true }));
  if (hasUploadIn("failed")) return gettext("Your last part is not in the draft: an upload has failed");
  const body = new FormData(form); // ten descriptions can exceed the size of a plain form
  body.set("do", "save");
  const savedAt = readOwnAutosave(autosave)?.savedAt;
  const response = await request(form.getAttribute("action"), { method: "POST", body }).catch(() => {});
  if (response?.ok) return savedAt === readOwnAutosave(autosave)?.savedAt ? dropAutosave(autosave) : undefined; // the user may have typed on
  if (!response) return gettext("Your last part is not in the draft: you seem to be offline");
  const reason = readReason(response, "");
  if (!reason) return gettext("Your last part is not in the draft: your session has ended");
  // In other languages, the first word may need its capital.
  return gettext("Your last part is not in the draft: %(reason)s", { reason: language === "en" ? reason[0].toLowerCase() + reason.slice(1) : reason });
}

async function addStyles(page) {
  const selector = 'link[rel="stylesheet"][href*="/drafts."]';
  if (document.querySelector(selector)) return;
  const link = document.head.appendChild(page.querySelector(selector));
  await new Promise((resolve) => (link.onload = link.onerror = resolve));
}

// Sets the URL so that a reload opens the draft at this post, and Back returns to the page where the thread began.
function updateUrl(url, form) {
  if (form.closest("dialog") || /^\/(compose|drafts)/.test(location.pathname)) history.replaceState(history.state, "", url);
  else history.pushState(null, "", url);
}

// Back or Forward has changed only the URL, which now names another page.
export async function saveAndReload(form) {
  if (form) await save(form);
  location.reload();
}
