// The viewer shows a tweet's images in the dialog.
// They are in a scrolling row, so the browser handles swiping and zooming.
import { closeDialog, showDialog } from "./dialog.js";
import { renewCard } from "./gallery.js";

const VIEWER_HTML = `<div class="viewer">
  <header>
    <button class="plain" data-close aria-label="Close"><i class="i close" aria-hidden="true"></i></button>
    <h2 id="dialog-title" aria-live="polite"></h2>
    <a target="_blank">Full size</a>
    <button class="plain" data-step="-1" aria-label="Previous picture"><i class="i back" aria-hidden="true"></i></button>
    <button class="plain" data-step="1" aria-label="Next picture"><i class="i back" aria-hidden="true"></i></button>
  </header>
  <div class="slides" tabindex="0" role="group" aria-label="Pictures"></div>
</div>`;
const STEPS_BY_KEY = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };

const createElement = (tag, properties) => Object.assign(document.createElement(tag), properties);

// The card's image is shown until the full-size image has loaded.
function makeSlide(link) {
  const thumbnail = link.querySelector("img");
  const image = createElement("img", { src: thumbnail.src, alt: thumbnail.alt });
  createElement("img", { src: link.href }).decode().then(() => (image.src = link.href), () => renewCard(link, link.href));
  const slide = createElement("figure");
  slide.append(image);
  if (link.matches(":has(+ .described)")) {
    slide.append(createElement("figcaption", { textContent: thumbnail.alt, dir: "auto", tabIndex: 0 }));
  }
  return slide;
}

// Returns whether a click missed the visible image, which is centred in an <img> that fills the whole slide.
function isOutsideImage({ target: image, offsetX, offsetY }) {
  const scale = Math.min(image.width / image.naturalWidth, image.height / image.naturalHeight);
  return Math.abs(2 * offsetX - image.width) > image.naturalWidth * scale
    || Math.abs(2 * offsetY - image.height) > image.naturalHeight * scale;
}

export async function openViewer(link) {
  const links = [...(link.closest(".gallery")?.querySelectorAll("[data-view]") ?? [link])];
  const viewer = (await showDialog(VIEWER_HTML)).firstElementChild;
  const slides = viewer.querySelector(".slides");
  let currentIndex;

  function updateHeader() {
    const index = Math.round(slides.scrollLeft / slides.clientWidth);
    if (index === currentIndex || !links[index]) return;
    currentIndex = index;
    viewer.querySelector("h2").textContent = links.length > 1 ? `Picture ${currentIndex + 1} of ${links.length}` : "Picture";
    viewer.querySelector("a").href = links[currentIndex].href;
    for (const button of viewer.querySelectorAll("[data-step]")) {
      button.hidden = links.length === 1;
      button.ariaDisabled = String(!links[currentIndex + Number(button.dataset.step)]); // `disabled` would lose the focus
    }
  }

  function goTo(index) {
    slides.scrollLeft = Math.max(0, Math.min(index, links.length - 1)) * slides.clientWidth;
    updateHeader();
  }

  slides.append(...links.map(makeSlide));
  goTo(links.indexOf(link));
  slides.focus();
  slides.addEventListener("scroll", updateHeader);
  viewer.tabIndex = -1; // a click keeps the focus inside, where the keys work
  viewer.addEventListener("keydown", (event) => {
    if (!STEPS_BY_KEY[event.key] || event.altKey || event.metaKey) return;
    event.preventDefault();
    goTo(currentIndex + STEPS_BY_KEY[event.key]);
  });
  viewer.addEventListener("click", (event) => {
    const button = event.target.closest("[data-step]");
    if (button) goTo(currentIndex + Number(button.dataset.step));
    else if (event.target.matches("img") && event.detail < 2 && isOutsideImage(event)) closeDialog();
  });
}
