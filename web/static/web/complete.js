// Suggests users after "@", hashtags after "#" and emoji after ":" while the user types. The field keeps the focus.
import { gettext, ngettext } from "./i18n.js";
import { request } from "./requests.js";

const MENTION_PATTERN = /(?:^|[^\w@＠#＃/&!$%*\p{sc=Latin}])([@＠][\p{L}\p{N}_][\p{L}\p{N}\p{M}_.@-]{0,49})$/u;
const HASHTAG_PATTERN = /(?:^|[^\w@＠#＃/&\p{sc=Latin}])([#＃][\p{L}\p{N}_][\p{L}\p{N}\p{M}_]{0,99})$/u;
// This pattern does not match in a time, a URL or a smiley such as ":D" and ":-)".
const EMOJI_PATTERN = /(?:^|[^\w:/\p{sc=Latin}])([:：](?:\p{sc=Latin}[\w\p{sc=Latin}-]{1,49}|[+-]1|100))$/iu;
const WORD_END_PATTERN = /[\p{L}\p{M}\p{N}]$/u;
const IME_KEY_CODE = 229; // in Safari, only this code identifies the Enter that ends an IME composition
const DEBOUNCE_MS = 150;

let numLists = 0;

// `lastInput` is the last input event, if there was one before this module loaded.
export function startCompleting(field, lastInput) {
  const list = Object.assign(document.createElement("ul"), { id: `options-${++numLists}`, className: "options" });
  const status = Object.assign(document.createElement("p"), { className: "hidden" });
  list.role = "listbox";
  list.ariaLabel = gettext("Suggestions");
  list.hidden = true;
  status.role = "status";
  field.after(list, status);
  field.setAttribute("aria-autocomplete", "list");
  field.setAttribute("aria-haspopup", "listbox");
  let timer;
  let queriedWord;
  let isComposing = lastInput?.isComposing;
  let controller = new AbortController();

  function wordAtCaret() {
    if (field.selectionStart !== field.selectionEnd) return undefined;
    const before = field.value.slice(0, field.selectionEnd);
    return (MENTION_PATTERN.exec(before) || HASHTAG_PATTERN.exec(before) || EMOJI_PATTERN.exec(before))?.[1];
  }

  const selectedOption = () => list.querySelector("[aria-selected=true]");

  function close() {
    clearTimeout(timer);
    controller.abort();
    list.hidden = true;
    field.removeAttribute("aria-controls");
    field.removeAttribute("aria-activedescendant");
  }

  function select(option) {
    selectedOption()?.setAttribute("aria-selected", "false");
    option.setAttribute("aria-selected", "true");
    option.scrollIntoView({ block: "nearest" });
    field.setAttribute("aria-activedescendant", option.id);
  }

  function insert(option) {
    if (isComposing) {
      field.blur(); // ends the IME composition; otherwise the keyboard would insert its word again
      field.focus();
    }
    close();
    if (wordAtCaret() !== queriedWord) return; // the caret has moved
    const start = field.selectionEnd - queriedWord.length;
    const end = field.selectionEnd + (field.value[field.selectionEnd] === " " ? 1 : 0);
    // A mention may follow Japanese text directly, but a hashtag may not.
    const needsSpace = option.dataset.text[0] === "#" && WORD_END_PATTERN.test(field.value.slice(0, start));
    const completion = `${needsSpace ? " " : ""}${option.dataset.text} `;
    field.setSelectionRange(start, end);
    if (document.execCommand("insertText", false, completion)) return; // preferred, because Ctrl+Z can undo it
    field.setRangeText(completion, start, end, "end");
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }

  async function suggest(word) {
    controller = new AbortController();
    const { signal } = controller;
    const query = word.replace(/[！-～]/g, (character) => character.normalize("NFKC")); // Japanese keyboards write "＠ａ"
    const url = `/complete?text=${encodeURIComponent(query)}`;
    const response = await request(url, { signal });
    const html = response.ok ? await response.text() : "";
    if (signal.aborted || wordAtCaret() !== word) return;
    queriedWord = word;
    list.innerHTML = html;
    // Punctuation after a name usually ends the sentence, so suggest only names that start with the whole query.
    const endsInPunctuation = /[._-]$/.test(query);
    const startsWithQuery = ({ dataset }) => dataset.text.toLowerCase().startsWith(query.toLowerCase());
    const host = query.split("@")[2];
    const needsPrefix = query[0] === "@" && (endsInPunctuation || host !== undefined);
    const options = [...list.children].filter((option) => !needsPrefix || startsWithQuery(option));
    list.replaceChildren(...options);
    if (!options.length) return close();
    options.forEach((option, index) => (option.id = `${list.id}-${index}`));
    Object.assign(list.style, { top: `${field.offsetTop + field.offsetHeight}px`, left: `${field.offsetLeft}px` });
    list.hidden = false;
    field.setAttribute("aria-controls", list.id);
    // If the word may already be complete, no option is preselected, so that Enter does not replace the word.
    const isFinished = query[0] === "#" || (query[0] === ":" && query.length < 4) || endsInPunctuation
      || host?.includes(".") // a longer host is another server
      || options.some(({ dataset }) => dataset.text.toLowerCase() === query.toLowerCase());
    if (!isFinished) select(options[0]);
    status.textContent = ngettext("%(num)s suggestion; choose with the arrow keys and Enter", "%(num)s suggestions; choose with the arrow keys and Enter", options.length);
  }

  function onInput(event) {
    const word = wordAtCaret();
    if (!list.hidden && word === queriedWord) return; // a composition has ended, perhaps by a tap on the list
    close();
    if (word && event.inputType !== "historyUndo") {
      timer = setTimeout(() => suggest(word).catch(() => {}), DEBOUNCE_MS); // network errors are ignored
    }
  }

  if (lastInput && document.activeElement === field) onInput(lastInput);
  field.addEventListener("compositionstart", () => (isComposing = true));
  field.addEventListener("compositionend", () => (isComposing = false));
  field.addEventListener("input", onInput);
  field.addEventListener("keydown", (event) => {
    if (list.hidden || event.isComposing || event.keyCode === IME_KEY_CODE || event.ctrlKey || event.metaKey || event.altKey) return;
    const step = { ArrowDown: "nextElementSibling", ArrowUp: "previousElementSibling" }[event.key];
    if (step) select(selectedOption()?.[step] || (event.key === "ArrowDown" ? list.firstElementChild : list.lastElementChild));
    else if (selectedOption() && (event.key === "Enter" || (event.key === "Tab" && !event.shiftKey))) insert(selectedOption());
    else if (event.key === "Escape") close();
    else return;
    event.preventDefault();
  });
  field.addEventListener("blur", close);
  // Keeps the focus in the field. Otherwise the list would close, and the button would move before the click lands.
  field.form.addEventListener("mousedown", (event) => {
    if (!list.hidden && event.target.closest(".options, a, button, label, summary")) event.preventDefault();
  });
  field.form.addEventListener("click", close);
  list.addEventListener("click", ({ target }) => target !== list && insert(target.closest("li")));
}
