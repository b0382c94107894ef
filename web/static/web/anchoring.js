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

  function update() {
    // A replaced element, such as a row of the list of chats, is found by its id.
    const element = anchor?.id ? document.getElementById(anchor.id) : anchor;
    // If the position has changed, then the reader, a script or the browser's own anchoring has chosen the place.
    if (element?.getClientRects().length && scroller.scrollTop === scrollTop) {
      const shift = Math.round(element.getBoundingClientRect().top - anchorTop);
      if (shift) scroller.scrollTop += shift;
    }
    scrollTop = scroller.scrollTop;
    const line = (isPage ? 0 : scroller.getBoundingClientRect().top) + READING_LINE_PIXELS;
    anchor = Math.abs(scrollTop) >= 1 ? findAnchor(content, line) : undefined;
    anchorTop = anchor?.getBoundingClientRect().top;
  }

  update();
  (isPage ? window : scroller).addEventListener("scroll", update);
  new MutationObserver(update).observe(content, { childList: true, subtree: true });
  const resizeObserver = new ResizeObserver(update);
  for (const element of [scroller, content]) resizeObserver.observe(element);
}

keepPlace(document.scrollingElement, document.querySelector("main"));
for (const content of document.querySelectorAll(".chat > div, #chats")) keepPlace(content.parentElement, content);
