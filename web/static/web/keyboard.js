// Tells the styles which part of the page a phone's keyboard leaves visible.
// iOS lays its keyboard over the page, and reports that only through `visualViewport`.
function update() {
  const { height, offsetTop, scale } = visualViewport;
  const { style } = document.documentElement;
  const isZoomed = Math.abs(scale - 1) > 0.01; // zooming also shrinks the viewport
  style.setProperty("--visible-height", isZoomed ? "" : `${height}px`);
  style.setProperty("--visible-top", isZoomed ? "" : `${offsetTop}px`);
}

visualViewport.addEventListener("scroll", update);
visualViewport.addEventListener("resize", () => {
  update();
  // The text is left out, because it can be higher than the visible part.
  if (document.activeElement.matches(".writing ~ form :not([name=content])")) document.activeElement.scrollIntoView({ block: "nearest" });
});
update();
