// The page of one chat: Enter sends, and new messages appear below the others.
import { measure } from "./length.js";
import { askUnreadChats, handlers } from "./updates.js";

const MOST = 280;
const FEW = 20; // characters left, from which on their number shows
const COMPOSING = 229; // see complete.js

const list = document.getElementById("said");
const form = document.querySelector(".chat-box");
const { content, key, left } = form.elements;
const idOf = (bubble) => BigInt(bubble.firstElementChild.dataset.id);

// Loading marks the chat as read, so a hidden tab waits.
async function refresh(editedId) {
  if (document.hidden) return;
  const query = editedId ? `?cursor=${BigInt(editedId) + 1n}` : "";
  const answer = await fetch(location.pathname + query, { headers: { "HX-Request": "true" } }).catch(() => {});
  if (!answer?.ok) return;
  for (const bubble of new DOMParser().parseFromString(await answer.text(), "text/html").querySelectorAll(".bubble")) {
    if (editedId && idOf(bubble) !== BigInt(editedId)) continue;
    const next = [...list.querySelectorAll(".bubble")].find((other) => idOf(other) >= idOf(bubble));
    const isShown = next && idOf(next) === idOf(bubble);
    if (isShown && !editedId) continue;
    window.htmx.swap(next || list, bubble.outerHTML, { swapStyle: isShown ? "outerHTML" : next ? "beforebegin" : "beforeend" });
  }
  askUnreadChats();
}

function showLeft() {
  left.value = MOST - measure(form.dataset.names + content.value);
  left.hidden = left.value > FEW;
  left.classList.toggle("error", left.value < 0);
}

// Text that was typed while the message was on its way stays.
async function showSent({ xhr, requestConfig }) {
  const sent = requestConfig.formData.get("content");
  if (content.value.startsWith(sent)) content.value = content.value.slice(sent.length);
  key.value = String(Math.random()).slice(2);
  showLeft();
  const address = xhr.getResponseHeader("X-Location");
  if (address !== location.pathname) return location.replace(address);
  content.focus();
  await refresh();
  list.parentElement.scrollTop = 0; // the end, because the list is reversed
}

// The usual handler shows an edit with the names that it begins with.
const showEdit = handlers.tweet_edited;
handlers.tweet_edited = ({ id }) => document.getElementById(`t${id}`) && showEdit({ id }).then(() => refresh(id));
for (const name of ["chatted", "visibilitychange"]) document.addEventListener(name, () => refresh());
form.addEventListener("htmx:afterRequest", ({ detail }) => detail.xhr.status === 204 && showSent(detail));
content.addEventListener("input", showLeft);
content.addEventListener("keydown", (event) => {
  const isPlain = !event.shiftKey && !event.isComposing && event.keyCode !== COMPOSING;
  if (event.key !== "Enter" || !isPlain || matchMedia("(pointer: coarse)").matches) return;
  event.preventDefault();
  if (content.value.trim()) form.requestSubmit();
});
