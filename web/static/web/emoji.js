// The composer's choice of emoji. The first press of its button loads this module.
import { gettext } from "./i18n.js";
import { request } from "./requests.js";

const DEBOUNCE_MS = 150;
const NUM_COLUMNS = 8; // as in emoji.css
const STEPS_BY_KEY = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -NUM_COLUMNS, ArrowDown: NUM_COLUMNS };

const createElement = (tag, properties) => Object.assign(document.createElement(tag), properties);
const stylesLoad = new Promise((resolve) => {
  const href = new URL("emoji.css", import.meta.url);
  document.head.append(createElement("link", { rel: "stylesheet", href, onload: resolve, onerror: resolve }));
});

export async function toggleEmoji(form) {
  await stylesLoad;
  if (form.querySelector(".emoji-picker")) close(form);
  else open(form);
}

function close(form) {
  form.elements.content.focus();
  form.querySelector(".emoji-picker")?.remove();
  form.querySelector(".emoji-tool").setAttribute("aria-expanded", "false");
}

function insert(form, emoji) {
  const field = form.elements.content;
  close(form);
  if (field.readOnly || document.execCommand("insertText", false, emoji)) return; // preferred, because Ctrl+Z can undo it
  field.setRangeText(emoji, field.selectionStart, field.selectionEnd, "end");
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

// The response has the options of the composer's suggestions.
async function fetchButtons(name) {
  const response = await request(`/complete?emoji=${encodeURIComponent(name)}`);
  if (!response.ok) throw new Error(`no emoji: ${response.status}`);
  const options = createElement("ul", { innerHTML: await response.text() }).children;
  return [...options].map((option, index) => {
    const title = option.lastChild.textContent.trim();
    const button = createElement("button", { type: "button", textContent: option.dataset.text, title, tabIndex: index ? -1 : 0 });
    button.setAttribute("aria-label", title);
    return button;
  });
}

function open(form) {
  const search = createElement("input", { type: "search", placeholder: gettext("Search emoji"), maxLength: 50 });
  const [picker, grid, status] = [createElement("div", { className: "emoji-picker" }), createElement("div"), createElement("p")];
  search.setAttribute("aria-label", search.placeholder);
  status.setAttribute("role", "status");
  picker.append(search, status, grid);
  let timer, lastUpdate;

  async function update() {
    const name = search.value;
    const buttons = await fetchButtons(name).catch(() => {});
    if (name !== search.value) return;
    grid.replaceChildren(...(buttons ?? []));
    status.textContent = buttons?.length ? "" : buttons ? gettext("Nothing found") : gettext("The emoji could not be loaded.");
  }

  // The form must not take these events for changes of the post, or for a request to send it.
  picker.addEventListener("input", (event) => {
    event.stopPropagation();
    clearTimeout(timer);
    lastUpdate = new Promise((resolve) => (timer = setTimeout(() => resolve(update()), DEBOUNCE_MS)));
  });
  picker.addEventListener("keydown", (event) => {
    event.stopPropagation();
    if (event.isComposing) return;
    const buttons = [...grid.children];
    if (event.key === "Escape") close(form);
    else if (event.target !== search && event.key in STEPS_BY_KEY) (buttons[buttons.indexOf(event.target) + STEPS_BY_KEY[event.key]] ?? search).focus();
    else if (event.target === search && event.key === "ArrowDown") buttons[0]?.focus();
    else if (event.target === search && event.key === "Enter") lastUpdate.then(() => grid.firstChild?.click());
    else return;
    event.preventDefault();
  });
  grid.addEventListener("click", ({ target }) => target !== grid && insert(form, target.textContent));
  form.addEventListener("submit", () => picker.isConnected && close(form), { once: true });

  form.querySelector(".tools").before(picker);
  form.querySelector(".emoji-tool").setAttribute("aria-expanded", "true");
  search.focus();
  lastUpdate = update();
}
