// The viewer shows a tweet's pictures in the dialog. They stand in a row that scrolls, so swiping and
// zooming are the browser's own.
import { closeDialog, showDialog } from "./dialog.js";
import { renewCard } from "./gallery.js";

const VIEWER = `<div class="viewer">
  <header>
    <button class="plain" data-close aria-label="Close"><i class="i close" aria-hidden="true"></i></button>
    <h2 id="dialog-title" aria-live="polite"></h2>
    <a target="_blank">Full size</a>
    <button class="plain" data-step="-1" aria-label="Previous picture"><i class="i back" aria-hidden="true"></i></button>
    <button class="plain" data-step="1" aria-label="Next picture"><i class="i back" aria-hidden="true"></i></button>
  </header>
  <div class="slides" tabindex="0" role="group" aria-label="Pictures"></div>
</div>`;
const STEPS = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };

const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

// The card's image stands in until the whole one has loaded.
function makeSlide(link) {
  const small = link.querySelector("img");
  const image = make("img", { src: small.src, alt: small.alt });
  make("img", { src: link.href }).decode().then(() => (image.src = link.href), () => renewCard(link, link.href));
  const slide = make("figure");
  slide.append(image);
  if (link.matches(":has(+ .described)")) {
    slide.append(make("figcaption", { textContent: small.alt, dir: "auto", tabIndex: 0 }));
  }
  return slide;
}

// The element fills its slide, and the picture stands in its middle.
function isBeside({ target: image, offsetX, offsetY }) {
  const scale = Math.min(image.width / image.naturalWidth, image.height / image.naturalHeight);
  return Math.abs(2 * offsetX - image.width) > image.naturalWidth * scale
    || Math.abs(2 * offsetY - image.height) > image.naturalHeight * scale;
}

export async function openViewer(link) {
  const links = [...(link.closest(".gallery")?.querySelectorAll("[data-view]") ?? [link])];
  const viewer = (await showDialog(VIEWER)).firstElementChild;
  const slides = viewer.querySelector(".slides");
  let shown;

  function showPlace() {
    const place = Math.round(slides.scrollLeft / slides.clientWidth);
    if (place === shown || !links[place]) return;
    shown = place;
    viewer.querySelector("h2").textContent = links.length > 1 ? `Picture ${shown + 1} of ${links.length}` : "Picture";
    viewer.querySelector("a").href = links[shown].href;
    for (const button of viewer.querySelectorAll("[data-step]")) {
      button.hidden = links.length === 1;
      button.ariaDisabled = String(!links[shown + Number(button.dataset.step)]); // it keeps the focus
    }
  }

  function goTo(place) {
    slides.scrollLeft = Math.max(0, Math.min(place, links.length - 1)) * slides.clientWidth;
    showPlace();
  }

  slides.append(...links.map(makeSlide));
  goTo(links.indexOf(link));
  slides.focus();
  slides.addEventListener("scroll", showPlace);
  viewer.tabIndex = -1; // a click keeps the focus inside, where the keys work
  viewer.addEventListener("keydown", (event) => {
    if (!STEPS[event.key] || event.altKey || event.metaKey) return;
    event.preventDefault();
    goTo(shown + STEPS[event.key]);
  });
  viewer.addEventListener("click", (event) => {
    const button = event.target.closest("[data-step]");
    if (button) goTo(shown + Number(button.dataset.step));
    else if (event.target.matches("img") && event.detail < 2 && isBeside(event)) closeDialog();
  });
}
