// Likes and bookmarks show at once. If the server refuses, they go back and the page says why.
import { rememberButtons } from "./restore.js";
import { toast } from "./toast.js";
import { showNumber } from "./updates.js";

function flip(button) {
  const isOn = button.classList.toggle("on");
  button.setAttribute("aria-pressed", String(isOn));
  const count = button.querySelector("span");
  if (count && /^\d*$/.test(count.textContent)) {
    count.textContent = String(Math.max(0, Number(count.textContent) + (isOn ? 1 : -1)) || "");
  }
}

// The state that the last press asked for, while an answer is under way, by tweet and kind of button.
const wanted = new Map();

const isOn = (button) => button.getAttribute("aria-pressed") === "true";
const kindOf = (button) => ["like", "bookmark"].find((kind) => button.classList.contains(kind));
const nameOf = (button) => `${button.formAction.split("/").at(-2)} ${kindOf(button)}`;

function want(button) {
  flip(button);
  wanted.set(nameOf(button), isOn(button));
}

// A press before the answer shows at once, and is sent after it.
function holdPress(event) {
  const button = event.target.closest("[aria-pressed]");
  if (!button || !wanted.has(nameOf(button))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  want(button);
}

// `row` has the server's answer, or is as it was if there is none. Other answers may still be under way.
function finish(pressed, { successful, target: row }) {
  const last = wanted.get(nameOf(pressed));
  wanted.delete(nameOf(pressed));
  const button = row.querySelector(`.${kindOf(pressed)}`);
  const wasOn = /\/(unlike|remove_bookmark)$/.test(pressed.formAction);
  if (!successful && isOn(button) !== wasOn) flip(button);
  for (const other of row.querySelectorAll("[aria-pressed]")) {
    if (wanted.has(nameOf(other)) && wanted.get(nameOf(other)) !== isOn(other)) flip(other);
  }
  if (successful && isOn(button) !== last) button.click();
}

function reason(xhr) {
  if (!xhr?.status) return "You seem to be offline. Nothing was lost: try again.";
  if (xhr.status === 429) return "That was a little fast. Try again in a moment.";
  return decodeURIComponent(xhr.getResponseHeader("X-Reason") || "That did not work. Try again.");
}

export function startMarks() {
  document.addEventListener("click", holdPress, true);
  document.addEventListener("htmx:beforeSend", ({ target }) => {
    const button = target.closest("[aria-pressed]");
    if (!button) return;
    want(button);
    button.addEventListener("htmx:afterRequest", ({ detail }) => finish(button, detail), { once: true });
  });
  for (const name of ["htmx:responseError", "htmx:sendError", "htmx:timeout"]) {
    document.addEventListener(name, (event) => {
      const { xhr } = event.detail;
      const logIn = `/login?next=${encodeURIComponent(location.pathname + location.search)}`;
      if (xhr?.status !== 401) toast(reason(xhr));
      else if (document.body.dataset.visitor) toast("Your session has ended", { link: logIn, label: "Log in again" });
      else location.assign(logIn);
    });
  }
  document.addEventListener("htmx:beforeSwap", ({ detail }) => {
    const { target, requestConfig, shouldSwap } = detail;
    if (!shouldSwap || !target.dataset.actions) return;
    detail.selectOverride = ".actions > *"; // the pressed button may be gone, and with it what it inherits
    target.addEventListener("htmx:afterSettle", () => showPressed(requestConfig.elt, target), { once: true });
  });
  document.addEventListener("htmx:load", ({ target }) => target.matches?.("form.relation") && showRelation(target));
  document.addEventListener("htmx:beforeSwap", ({ target }) => target.matches("div.poll:focus-within") && target.closest("article").focus({ preventScroll: true }));
}

const isFocusLost = () => document.activeElement === document.body;

// The answer has replaced a tweet's buttons: the focus stays, and the tweet's other cards show the same.
function showPressed(pressed, actions) {
  const id = actions.dataset.actions;
  rememberButtons(id, actions.outerHTML);
  for (const other of document.querySelectorAll(`[data-actions="${id}"]`)) {
    if (other === actions) continue;
    other.innerHTML = actions.innerHTML;
    window.htmx.process(other);
  }
  const own = pressed.matches(".act") && [...pressed.classList].find((name) => name !== "act" && name !== "on");
  if (own && isFocusLost()) actions.querySelector(`.${own}`).focus({ preventScroll: true });
}

// The same for the buttons about a person, whose profile counts followers.
function showRelation(form) {
  form.tabIndex = -1; // its new button does something else, so a second Enter must not press it
  if (isFocusLost()) form.focus({ preventScroll: true });
  const link = document.querySelector(`.profile a[href="${form.getAttribute("action")}ers"]`);
  if (link) showNumber(link, Number(form.dataset.followers), "follower");
  const { unfollowed } = form.dataset;
  if (unfollowed) toast(`You unfollowed @${unfollowed}`, { undo: () => form.querySelector("button").click() });
}
