// Offers people after "@", hashtags after "#" and emoji after ":" while one types. The focus stays in the text.
const MENTION = /(?<![\w@＠#＃/&!$%*\p{sc=Latin}])[@＠][\p{L}\p{N}_][\p{L}\p{N}\p{M}_.-]{0,49}$/u;
const HASHTAG = /(?<![\w@＠#＃/&\p{sc=Latin}])[#＃][\p{L}\p{N}_][\p{L}\p{N}\p{M}_]{0,99}$/u;
// Not in a time, an address or a smiley such as ":D" and ":-)".
const EMOJI = /(?<![\w:/\p{sc=Latin}])[:：](?:[a-z][\w-]{1,49}|[+-]1|100)$/iu;
const ENDS_IN_WORD = /[\p{L}\p{M}\p{N}]$/u;
const COMPOSING = 229; // the only sign of Safari's Enter that ends a composition
const PAUSE = 150;

let lists = 0;

// `typing` is the last input event, if there was one before this module loaded.
export function startCompleting(text, typing) {
  const list = Object.assign(document.createElement("ul"), { id: `options-${++lists}`, className: "options" });
  const status = Object.assign(document.createElement("p"), { className: "hidden" });
  list.role = "listbox";
  list.ariaLabel = "Suggestions";
  list.hidden = true;
  status.role = "status";
  text.after(list, status);
  text.setAttribute("aria-autocomplete", "list");
  text.setAttribute("aria-haspopup", "listbox");
  let waiting;
  let offered;
  let isComposing = typing?.isComposing;
  let asking = new AbortController();

  function typed() {
    if (text.selectionStart !== text.selectionEnd) return undefined;
    const before = text.value.slice(0, text.selectionEnd);
    return (MENTION.exec(before) || HASHTAG.exec(before) || EMOJI.exec(before))?.[0];
  }

  const chosen = () => list.querySelector("[aria-selected=true]");

  function close() {
    clearTimeout(waiting);
    asking.abort();
    list.hidden = true;
    text.removeAttribute("aria-controls");
    text.removeAttribute("aria-activedescendant");
  }

  function choose(option) {
    chosen()?.setAttribute("aria-selected", "false");
    option.setAttribute("aria-selected", "true");
    option.scrollIntoView({ block: "nearest" });
    text.setAttribute("aria-activedescendant", option.id);
  }

  function insert(option) {
    if (isComposing) {
      text.blur(); // ends the composition, or the keyboard would write its word again
      text.focus();
    }
    close();
    if (typed() !== offered) return; // the caret has moved
    const start = text.selectionEnd - offered.length;
    const end = text.selectionEnd + (text.value[text.selectionEnd] === " " ? 1 : 0);
    // A mention may follow Japanese text directly, a hashtag may not.
    const needsSpace = option.dataset.text[0] === "#" && ENDS_IN_WORD.test(text.value.slice(0, start));
    const inserted = `${needsSpace ? " " : ""}${option.dataset.text} `;
    text.setSelectionRange(start, end);
    if (document.execCommand("insertText", false, inserted)) return; // the only way that Ctrl+Z undoes
    text.setRangeText(inserted, start, end, "end");
    text.dispatchEvent(new Event("input", { bubbles: true }));
  }

  async function offer(word) {
    asking = new AbortController();
    const { signal } = asking;
    const plain = word.replace(/[！-～]/g, (wide) => wide.normalize("NFKC")); // Japanese keyboards write "＠ａ"
    const address = `/complete?text=${encodeURIComponent(plain)}`;
    const answer = await fetch(address, { headers: { "HX-Request": "true" }, signal });
    const html = answer.ok ? await answer.text() : "";
    if (signal.aborted || typed() !== word) return;
    offered = word;
    list.innerHTML = html;
    // A mark after a name usually ends the sentence. Only names that have it there are offered.
    const endsInMark = /[._-]$/.test(plain);
    const hasStart = ({ dataset }) => dataset.text.toLowerCase().startsWith(plain.toLowerCase());
    const options = [...list.children].filter((option) => !endsInMark || plain[0] !== "@" || hasStart(option));
    list.replaceChildren(...options);
    if (!options.length) return close();
    options.forEach((option, number) => (option.id = `${list.id}-${number}`));
    Object.assign(list.style, { top: `${text.offsetTop + text.offsetHeight}px`, left: `${text.offsetLeft}px` });
    list.hidden = false;
    text.setAttribute("aria-controls", list.id);
    // Enter must not replace a word that may be finished.
    const isFinished = plain[0] === "#" || (plain[0] === ":" && plain.length < 4) || endsInMark || options.some(({ dataset }) => dataset.text.toLowerCase() === plain.toLowerCase());
    if (!isFinished) choose(options[0]);
    status.textContent = `${options.length} suggestions; choose with the arrow keys and Enter`;
  }

  function follow(event) {
    const word = typed();
    if (!list.hidden && word === offered) return; // a composition has ended, perhaps by a tap on the list
    close();
    if (word && event.inputType !== "historyUndo") {
      waiting = setTimeout(() => offer(word).catch(() => {}), PAUSE); // offline: no suggestions
    }
  }

  if (typing && document.activeElement === text) follow(typing);
  text.addEventListener("compositionstart", () => (isComposing = true));
  text.addEventListener("compositionend", () => (isComposing = false));
  text.addEventListener("input", follow);
  text.addEventListener("keydown", (event) => {
    if (list.hidden || event.isComposing || event.keyCode === COMPOSING || event.ctrlKey || event.metaKey || event.altKey) return;
    const step = { ArrowDown: "nextElementSibling", ArrowUp: "previousElementSibling" }[event.key];
    if (step) choose(chosen()?.[step] || (event.key === "ArrowDown" ? list.firstElementChild : list.lastElementChild));
    else if (chosen() && (event.key === "Enter" || (event.key === "Tab" && !event.shiftKey))) insert(chosen());
    else if (event.key === "Escape") close();
    else return;
    event.preventDefault();
  });
  text.addEventListener("blur", close);
  // The text keeps the focus, or the list would close and move the button before the click.
  text.form.addEventListener("mousedown", (event) => {
    if (!list.hidden && event.target.closest(".options, a, button, label, summary")) event.preventDefault();
  });
  text.form.addEventListener("click", close);
  list.addEventListener("click", ({ target }) => target !== list && insert(target.closest("li")));
}
