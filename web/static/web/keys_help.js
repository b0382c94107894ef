// The list of keyboard shortcuts.
const SHORTCUTS = [
  ["j / k", "Next / previous post"],
  ["Enter", "Open the post"],
  ["o", "Open its pictures"],
  ["n", "New post"],
  ["r", "Reply"],
  ["l", "Like"],
  ["t", "Repost or quote"],
  ["b", "Bookmark"],
  ["/", "Search"],
  ["g then h, e, n, b, s", "Home, explore, notifications, bookmarks, settings"],
  ["g then m, l, d", "Messages, lists, drafts"],
  [".", "Show new posts"],
  ["?", "This list"],
];

export function showHelp() {
  const dialog = document.getElementById("dialog");
  const rows = SHORTCUTS.map(([keys, text]) => {
    const row = document.createElement("div");
    row.append(Object.assign(document.createElement("dt"), { textContent: keys }));
    row.append(Object.assign(document.createElement("dd"), { textContent: text }));
    return row;
  });
  dialog.innerHTML = `<div class="bar"><h2 id="dialog-title">Keyboard shortcuts</h2>
    <button class="plain" data-close aria-label="Close"><i class="i close" aria-hidden="true"></i></button></div>
    <dl class="keys"></dl>`;
  dialog.querySelector("dl").append(...rows);
  dialog.showModal();
}
