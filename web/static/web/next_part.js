// Opens the form for a thread's next post. "Add to thread" replaces only the form and not the page,
// because keystrokes during a page load would be lost.
import { uploadsOf } from "./attachments.js";
import { dropAutosave, hasAutosave, writeAutosave } from "./autosave.js";
import { toast } from "./toast.js";

// Rejects if the draft's page at `url` can't be loaded.
export async function openNextPart(form, url) {
  const response = await fetch(url);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const nextForm = page.querySelector("main .composer");
  if (!nextForm) throw new Error(`no draft: ${response.status}`);
  await addStyles(page);
  const textarea = nextForm.elements.content;
  const typedText = form.querySelector(".early").value;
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
    if (!problem || confirm(`Your last part is not in the draft: ${problem}. Leave anyway?`)) location.assign(link.href);
  });
}

async function saveAndNotify(form) {
  const [draftUrl, index] = [form.getAttribute("action"), form.elements.part.value];
  const problem = await save(form);
  if (problem) toast(`Your last part is not in the draft: ${problem}`, { link: `${draftUrl}?part=${index}&opened=new`, label: "Open it", role: "alert" });
  else toast("Draft saved", { link: draftUrl, label: "View" });
}

// Saves the post in the draft. On a failure, it resolves to the reason, and the post remains in its autosave.
async function save(form) {
  const { autosave } = form.dataset;
  if (!hasAutosave(autosave)) return undefined;
  if (!form.querySelector("[value=save]")) return "it would change a scheduled thread";
  const hasUploadIn = (targetState) => uploadsOf(form).some(({ state }) => state === targetState);
  while (hasUploadIn("working")) await new Promise((resolve) => form.addEventListener("uploads", resolve, { once: true }));
  if (hasUploadIn("failed")) return "an upload has failed";
  const body = new FormData(form); // ten descriptions can exceed the size of a plain form
  body.set("do", "save");
  const request = { method: "POST", headers: { "HX-Request": "true" }, body };
  const response = await fetch(form.getAttribute("action"), request).catch(() => {});
  if (response?.ok) return dropAutosave(autosave);
  const reason = response ? decodeURIComponent(response.headers.get("X-Reason") || "your session has ended") : "you seem to be offline";
  return reason[0].toLowerCase() + reason.slice(1);
}

async function addStyles(page) {
  const selector = 'link[rel="stylesheet"][href*="/drafts."]';
  if (document.querySelector(selector)) return;
  const link = document.head.appendChild(page.querySelector(selector));
  await new Promise((resolve) => (link.onload = link.onerror = resolve));
}

// Sets the URL so that a reload opens the draft at this post, and Back returns to the page where the thread began.
function updateUrl(url, form) {
  const { pathname } = location;
  if (form.closest("dialog") || /^\/(compose|drafts)/.test(pathname)) return history.replaceState(history.state, "", url);
  history.pushState(null, "", url);
  window.addEventListener("popstate", async () => {
    if (location.pathname !== pathname) return;
    const openForm = document.querySelector("main .composer:has([name=opened])");
    if (openForm) await save(openForm);
    location.reload();
  });
}
