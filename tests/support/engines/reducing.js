// Deletes the APIs that iOS 15.8 lacks. reducing.py supplies the arguments.
function reduce(apis, cssPattern, suffix) {
  for (const api of apis) {
    const [ownerName, key] = api.split(".");
    const owner = window[ownerName];
    if (!key) delete window[ownerName];
    else if (!owner) continue;
    else if (key.endsWith("_static")) delete owner[key.replace("_static", "")];
    else {
      const name = key.replace(/^(.*)_event$/, "on$1");
      const holders = ownerName === "Window" ? [window] : [owner, owner.prototype ?? {}];
      if (name !== ownerName) for (const holder of holders) delete holder[name];
    }
  }

  // Unlike WebKitGTK, Safari does not focus a pressed button or link, but its nearest focusable ancestor.
  window.addEventListener("mousedown", (event) => {
    const control = event.target.closest?.("button, a[href], input[type=checkbox], input[type=radio]");
    if (!control || control.hasAttribute("tabindex") || event.defaultPrevented) return;
    event.preventDefault();
    const ancestor = control.closest("[tabindex]");
    if (ancestor) ancestor.focus({ preventScroll: true });
    else document.activeElement.blur();
  });

  // Scripts that ask about CSS get the same answers as the style sheets.
  const misspell = (text) => text.replace(new RegExp(cssPattern, "g"), `$&${suffix}`);
  const { supports } = CSS;
  CSS.supports = (...parts) => supports(misspell(parts.join(": ")));
  const matchMedia = window.matchMedia.bind(window);
  window.matchMedia = (query) => matchMedia(misspell(query));
}
