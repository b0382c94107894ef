// A thread's new part. "Add to thread" replaces only the form, because keys that are typed while a page loads are lost.
import { uploadsOf } from "./attachments.js";
import { dropAutosave, hasAutosave, writeAutosave } from "./autosave.js";
import { toast } from "./toast.js";

// Rejects if the draft's page at `address` can't be loaded.
export async function openNextPart(form, address) {
  const answer = await fetch(address);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const next = page.querySelector("main .composer");
  if (!next) throw new Error(`no draft: ${answer.status}`);
  await addStyles(page);
  const text = next.elements.content;
  const early = form.querySelector(".early").value;
  if (!form.isConnected || form.closest("dialog:not([open])")) {
    text.value = early;
    if (early.trim()) writeAutosave(next.dataset.autosave, { content: early });
    return saveAndTell(next);
  }

  form.replaceWith(next);
  window.htmx.process(next);
  window.htmx.trigger(next, "htmx:load");
  text.value += early;
  text.dispatchEvent(new Event("input", { bubbles: true }));
  text.focus();
  showAddress(address, next);
}

// The earlier parts are in the draft. Closing the dialog or following a link adds this one.
export function saveOnLeaving(form) {
  const isOpen = () => form.isConnected && !form.elements.content.readOnly;
  const dialog = form.closest("dialog");
  if (dialog && !dialog.open) return saveAndTell(form);
  if (dialog) return dialog.addEventListener("close", () => isOpen() && saveAndTell(form), { once: true });
  document.addEventListener("click", async (event) => {
    const link = event.target.closest("a[href^='/']");
    const staysHere = event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey || link?.target;
    if (!link || staysHere || !isOpen() || !hasAutosave(form.dataset.autosave)) return;
    event.preventDefault();
    const problem = await save(form);
    if (!problem || confirm(`Your last part is not in the draft: ${problem}. Leave anyway?`)) location.assign(link.href);
  });
}

async function saveAndTell(form) {
  const [draft, place] = [form.getAttribute("action"), form.elements.part.value];
  const problem = await save(form);
  if (problem) toast(`Your last part is not in the draft: ${problem}`, { link: `${draft}?part=${place}&opened=new`, label: "Open it" });
  else toast("Draft saved", { link: draft, label: "View" });
}

// Resolves to the reason of a failure, if any. The part then stays in its autosave.
async function save(form) {
  const { autosave } = form.dataset;
  if (!hasAutosave(autosave)) return undefined;
  if (!form.querySelector("[value=save]")) return "it would change a scheduled thread";
  const has = (wanted) => uploadsOf(form).some(({ state }) => state === wanted);
  while (has("working")) await new Promise((resolve) => form.addEventListener("uploads", resolve, { once: true }));
  if (has("failed")) return "an upload has failed";
  const fields = [...new FormData(form)].filter(([, value]) => typeof value === "string");
  const request = { method: "POST", headers: { "HX-Request": "true" }, body: new URLSearchParams([...fields, ["do", "save"]]) };
  const answer = await fetch(form.getAttribute("action"), request).catch(() => {});
  if (answer?.ok) return dropAutosave(autosave);
  const reason = answer ? decodeURIComponent(answer.headers.get("X-Reason") || "your session has ended") : "you seem to be offline";
  return reason[0].toLowerCase() + reason.slice(1);
}

async function addStyles(page) {
  const selector = 'link[rel="stylesheet"][href*="/drafts."]';
  if (document.querySelector(selector)) return;
  const link = document.head.appendChild(page.querySelector(selector));
  await new Promise((resolve) => (link.onload = link.onerror = resolve));
}

// A reload opens the draft at this part, and Back returns to the page where the thread began.
function showAddress(address, form) {
  const { pathname } = location;
  if (form.closest("dialog") || /^\/(compose|drafts)/.test(pathname)) return history.replaceState(history.state, "", address);
  history.pushState(null, "", address);
  window.addEventListener("popstate", async () => {
    if (location.pathname !== pathname) return;
    const open = document.querySelector("main .composer:has([name=opened])");
    if (open) await save(open);
    location.reload();
  });
}
