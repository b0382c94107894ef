// The list of keyboard shortcuts.
// Translators: The values are keys, as in "g then h".
import { gettext, pgettext } from "./i18n.js";

const afterG = (keys) => gettext("%(first)s then %(second)s", { first: "g", second: keys });

const SHORTCUTS = [
  ["j / k", gettext("Next / previous post")],
  [pgettext("key", "Enter"), gettext("Open the post")],
  ["o", gettext("Open its pictures")],
  ["n", gettext("New post")],
  ["r", gettext("Reply")],
  ["l", gettext("Like")],
  ["t", gettext("Repost or quote")],
  ["b", gettext("Bookmark")],
  ["/", gettext("Search")],
  [afterG("h, e, n, b, s"), gettext("Home, explore, notifications, bookmarks, settings")],
  [afterG("m, l, d"), gettext("Messages, lists, drafts")],
  [".", gettext("Show new posts")],
  ["?", gettext("This list")],
];

export function showHelp() {
  const dialog = document.getElementById("dialog");
  const rows = SHORTCUTS.map(([keys, text]) => {
    const row = document.createElement("div");
    row.append(Object.assign(document.createElement("dt"), { textContent: keys }));
    row.append(Object.assign(document.createElement("dd"), { textContent: text }));
    return row;
  });
  dialog.innerHTML = `<div class="bar"><h2 id="dialog-title">${gettext("Keyboard shortcuts")}</h2>
    <button class="plain" data-close><i class="i close" aria-hidden="true"></i></button></div>
    <dl class="keys"></dl>`;
  dialog.querySelector("button").setAttribute("aria-label", gettext("Close"));
  dialog.querySelector("dl").append(...rows);
  dialog.showModal();
}
