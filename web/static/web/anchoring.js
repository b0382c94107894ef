// Keeps the reader's place when something out of view changes its height, which Safari does not do by itself.
// The module loads at the first scroll, because a list that is at its start has no place to keep.
const READING_LINE_PIXELS = 80; // from the top of the list, below its title bar

// Returns the innermost element at the reading line, or the first one below it.
function findAnchor(parent, line) {
  const isInFlow = (element) => ["static", "relative"].includes(getComputedStyle(element).position);
  const child = [...parent.children].find((element) => element.getBoundingClientRect().bottom > line && isInFlow(element));
  if (!child || child.matches("a") || child.getBoundingClientRect().top >= line) return child;
  return findAnchor(child, line) ?? child;
}

function keepPlace(scroller, content) {
  const isPage = scroller === document.scrollingElement;
  let anchor, anchorTop, scrollTop;
  let shiftUnderDialog = 0;

  function update() {
    // A replaced element, such as a row of the list of chats, is found by its id.
    const element = anchor?.id ? document.getElementById(anchor.id) : anchor;
    if (element?.getClientRects().length) {
      const shift = Math.round(element.getBoundingClientRect().top + scroller.scrollTop - anchorTop - scrollTop);
      if (isPage && history.state?.dialog) shiftUnderDialog += shift;
      // If the position has changed, then the reader, a script or the browser's own anchoring has chosen the place.
      if (shift && scroller.scrollTop === scrollTop) scroller.scrollTop += shift;
    }
    scrollTop = scroller.scrollTop;
    const line = (isPage ? 0 : scroller.getBoundingClientRect().top) + READING_LINE_PIXELS;
    anchor = Math.abs(scrollTop) >= 1 ? findAnchor(content, line) : undefined;
    anchorTop = anchor?.getBoundingClientRect().top;
  }

  update();
  (isPage ? window : scroller).addEventListener("scroll", update);
  // Closing the dialog goes back in the history, which then restores the position from before these corrections.
  window.addEventListener("popstate", () => setTimeout(() => {
    if (shiftUnderDialog) scroller.scrollTop += shiftUnderDialog;
    shiftUnderDialog = 0;
    update();
  }));
  new MutationObserver(update).observe(content, { childList: true, subtree: true });
  const resizeObserver = new ResizeObserver(update);
  for (const element of [scroller, content]) resizeObserver.observe(element);
}

keepPlace(document.scrollingElement, document.querySelector("main"));
for (const content of document.querySelectorAll(".chat > div, #chats")) keepPlace(content.parentElement, content);
