// "Add to thread" replaces only the form, because keys that are typed while a page loads are lost.
import { toast } from "./toast.js";

// Rejects if the draft's page at `address` can't be loaded.
export async function openNextPart(form, address) {
  const answer = await fetch(address);
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const next = page.querySelector("main .composer");
  if (!next) throw new Error(`no draft: ${answer.status}`);
  await addStyles(page);
  if (!form.isConnected) return tellSaved(address);

  form.replaceWith(next);
  window.htmx.process(next);
  window.htmx.trigger(next, "htmx:load");
  const text = next.elements.content;
  text.value += form.querySelector(".early").value;
  text.dispatchEvent(new Event("input", { bubbles: true }));
  text.focus();
  showAddress(address, next);
}

const tellSaved = (link) => toast("Draft saved", { link, label: "View" });

async function addStyles(page) {
  const selector = 'link[rel="stylesheet"][href*="/drafts."]';
  if (document.querySelector(selector)) return;
  const link = document.head.appendChild(page.querySelector(selector));
  await new Promise((resolve) => (link.onload = link.onerror = resolve));
}

// A reload opens the draft at this part, and Back returns to the page where the thread began.
function showAddress(address, form) {
  const dialog = form.closest("dialog");
  if (dialog && !dialog.open) return tellSaved(address);
  const isLeft = () => form.isConnected && !form.elements.content.readOnly;
  dialog?.addEventListener("close", () => isLeft() && tellSaved(address), { once: true });
  const { pathname } = location;
  if (dialog || /^\/(compose|drafts)/.test(pathname)) return history.replaceState(history.state, "", address);
  history.pushState(null, "", address);
  window.addEventListener("popstate", () => location.pathname === pathname && location.reload());
}
