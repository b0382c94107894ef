// Likes and bookmarks show at once, and are reverted if the request fails.
import { gettext } from "./i18n.js";
import { readReason } from "./reasons.js";
import { saveButtons } from "./restore.js";
import { toast } from "./toast.js";

function flipButton(button) {
  const isOn = button.classList.toggle("on");
  button.setAttribute("aria-pressed", String(isOn));
  const count = button.querySelector("span");
  if (count && /^\d*$/.test(count.textContent)) {
    count.textContent = String(Math.max(0, Number(count.textContent) + (isOn ? 1 : -1)) || "");
  }
}

// The state after the last press while a request is pending, by tweet and kind of button.
const pendingStates = new Map();

const isOn = (button) => button.getAttribute("aria-pressed") === "true";
const kindOf = (button) => ["like", "bookmark"].find((kind) => button.classList.contains(kind));
const keyOf = (button) => `${button.formAction.split("/").at(-2)} ${kindOf(button)}`;

function toggle(button) {
  flipButton(button);
  pendingStates.set(keyOf(button), isOn(button));
}

// A press while a request is pending is sent after the response.
function deferPress(event) {
  const button = event.target.closest("[aria-pressed]:is(.like, .bookmark)");
  if (!button || !pendingStates.has(keyOf(button))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  toggle(button);
}

// `row` has the server's response, or is unchanged if the request failed. Other requests may still be pending.
function finish(pressedButton, { successful, target: row }) {
  const pendingState = pendingStates.get(keyOf(pressedButton));
  pendingStates.delete(keyOf(pressedButton));
  const button = row.querySelector(`.${kindOf(pressedButton)}`);
  const wasOn = /\/(unlike|remove_bookmark)$/.test(pressedButton.formAction);
  if (!successful && isOn(button) !== wasOn) flipButton(button);
  for (const other of row.querySelectorAll("[aria-pressed]")) {
    if (pendingStates.has(keyOf(other)) && pendingStates.get(keyOf(other)) !== isOn(other)) flipButton(other);
  }
  if (successful && isOn(button) !== pendingState) button.click();
}

function describeError(xhr) {
  if (!xhr?.status) return gettext("You seem to be offline. Nothing was lost: try again.");
  if (xhr.status === 429) return gettext("That was a little fast. Try again in a moment.");
  return readReason(xhr);
}

function showError({ target, detail: { xhr, requestConfig } }) {
  const isBackground = requestConfig.verb === "get" && !["click", "submit", "input"].includes(requestConfig.triggeringEvent?.type);
  if (isBackground) return;
  const logInUrl = `/login?next=${encodeURIComponent(location.pathname + location.search)}`;
  if (xhr.status !== 401) {
    // A composer cancels this event, and shows the reason itself.
    const reason = describeError(xhr);
    if (window.htmx.trigger(target, "failed", { reason, xhr })) toast(reason, { role: "alert" });
  } else if (document.body.dataset.visitor) toast(gettext("Your session has ended"), { link: logInUrl, label: gettext("Log in again"), role: "alert" });
  else location.assign(logInUrl);
}

export function startMarks() {
  document.addEventListener("click", deferPress, true);
  document.addEventListener("htmx:beforeSend", ({ target }) => {
    const button = target.closest("[aria-pressed]:is(.like, .bookmark)");
    if (!button) return;
    toggle(button);
    button.addEventListener("htmx:afterRequest", ({ detail }) => finish(button, detail), { once: true });
  });
  for (const name of ["htmx:responseError", "htmx:sendError", "htmx:timeout"]) {
    document.addEventListener(name, showError);
  }
  document.addEventListener("htmx:beforeSwap", ({ detail }) => {
    const { target, requestConfig, shouldSwap } = detail;
    if (!shouldSwap || !target.dataset.actions) return;
    const confirmation = detail.xhr.getResponseHeader("X-Confirmation");
    if (confirmation) toast(decodeURIComponent(confirmation));
    detail.selectOverride = ".actions > *"; // the pressed button may be gone, with its inherited attributes
    target.addEventListener("htmx:afterSettle", () => syncButtons(requestConfig.elt, target), { once: true });
  });
  document.addEventListener("htmx:load", ({ target }) => {
    if (target.matches?.("form.relation")) import("./relation.js").then(({ syncRelation }) => syncRelation(target), () => {});
  });
  document.addEventListener("htmx:beforeSwap", ({ target }) => target.matches("div.poll:focus-within") && target.closest("article").focus({ preventScroll: true }));
}

// After a response has replaced a tweet's buttons, restores the focus and updates the tweet's other cards.
function syncButtons(pressedButton, actions) {
  const id = actions.dataset.actions;
  saveButtons(id, actions.outerHTML);
  for (const other of document.querySelectorAll(`[data-actions="${id}"]`)) {
    if (other === actions) continue;
    other.innerHTML = actions.innerHTML;
    window.htmx.process(other);
  }
  const className = (pressedButton.closest("details")?.firstElementChild || pressedButton).classList[1];
  if (document.activeElement === document.body) actions.querySelector(className ? `.${className}` : ":scope > :last-child > .act")?.focus({ preventScroll: true });
}
