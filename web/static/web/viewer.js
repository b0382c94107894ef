// The viewer shows a tweet's images in the dialog, above its text and its buttons.
// The images are in a scrolling row, so the browser handles swiping and zooming.
import { closeDialog, showDialog } from "./dialog.js";
import { reloadCard } from "./expired_files.js";
import { gettext } from "./i18n.js";
import { request } from "./requests.js";
import { formatTimes } from "./times.js";

const LABELS = {
  close: gettext("Close"),
  fullSize: gettext("Full size"),
  previous: gettext("Previous picture"),
  next: gettext("Next picture"),
  pictures: gettext("Pictures"),
};
const VIEWER_HTML = `<div class="viewer">
  <header>
    <button class="plain" data-close aria-label="${LABELS.close}"><i class="i close" aria-hidden="true"></i></button>
    <h2 id="dialog-title" aria-live="polite"></h2>
    <a target="_blank">${LABELS.fullSize}</a>
    <button class="plain" data-step="-1" aria-label="${LABELS.previous}"><i class="i back" aria-hidden="true"></i></button>
    <button class="plain" data-step="1" aria-label="${LABELS.next}"><i class="i back" aria-hidden="true"></i></button>
  </header>
  <div class="slides" tabindex="0" role="group" aria-label="${LABELS.pictures}"></div>
</div>`;
const STEPS_BY_KEY = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };

const createElement = (tag, properties) => Object.assign(document.createElement(tag), properties);
const stylesLoad = new Promise((resolve) => {
  const href = new URL("viewer.css", import.meta.url);
  document.head.append(createElement("link", { rel: "stylesheet", href, onload: resolve, onerror: resolve }));
});

// A slide shows the card's image until `loadFullSize` has replaced it.
function makeSlide(link) {
  const thumbnail = link.querySelector("img");
  const image = createElement("img", { loading: "lazy", src: thumbnail.src, alt: thumbnail.alt });
  const slide = createElement("figure");
  slide.append(image);
  if (link.matches(":has(+ .described), [data-described]")) {
    slide.append(createElement("figcaption", { textContent: thumbnail.alt, dir: "auto", tabIndex: 0 }));
  }
  return slide;
}

function loadFullSize(slide, url, opener) {
  if (slide.dataset.requested) return;
  slide.dataset.requested = "yes";
  createElement("img", { src: url }).decode().then(() => (slide.querySelector("img").src = url), () => reloadCard(opener, url));
}

// A card has the links of the pictures that it leaves out in a template.
function listLinks(gallery) {
  const template = gallery.querySelector("template");
  return [...gallery.querySelectorAll("[data-view]"), ...(template?.content.children ?? [])];
}

// Returns whether a click missed the visible image, which is centred in an <img> that fills the whole slide.
function isOutsideImage({ target: image, offsetX, offsetY }) {
  const scale = Math.min(image.width / image.naturalWidth, image.height / image.naturalHeight);
  return Math.abs(2 * offsetX - image.width) > image.naturalWidth * scale
    || Math.abs(2 * offsetY - image.height) > image.naturalHeight * scale;
}

// Resolves to undefined if the tweet is gone, or the browser is offline.
async function fetchCard(id) {
  const response = await request(`/t/${id}`).catch(() => {});
  const html = response?.ok && (await response.text().catch(() => {}));
  if (html) return new DOMParser().parseFromString(html, "text/html").querySelector("article.tweet");
}

// Copies the author, the text and the buttons from a card. marks.js keeps all copies of the buttons in step.
function showTweet(viewer, card) {
  if (!card?.querySelector(":scope > .actions")) return;
  const [header, content, actions] = ["header", ".content", ".actions"].map((selector) => card.querySelector(selector).cloneNode(true));
  header.removeAttribute("id");
  if (content.textContent) content.tabIndex = 0; // a long text scrolls
  const tweet = createElement("article", { className: "viewer-tweet" });
  tweet.append(header, content, actions);
  viewer.append(tweet);
  formatTimes(tweet);
  window.htmx?.process(tweet);
}

// A quoted tweet and a tile of a profile's grid have no card on the page, so theirs is fetched.
export async function openViewer(link) {
  const id = link.closest("[data-tweet]")?.dataset.tweet;
  if (!link.matches(".tile")) {
    const viewer = await showImages(link);
    return showTweet(viewer, id ? await fetchCard(id) : link.closest(".tweet:not(.bubble)"));
  }
  const card = await fetchCard(id);
  const firstLink = card?.querySelector(".text > .gallery [data-view]");
  if (firstLink) showTweet(await showImages(firstLink), card);
  else location.assign(link.href); // the tweet's page shows the error or the warning
}

async function showImages(link) {
  const links = link.closest(".gallery") ? listLinks(link.closest(".gallery")) : [link];
  await stylesLoad;
  const viewer = (await showDialog(VIEWER_HTML)).firstElementChild;
  const slides = viewer.querySelector(".slides");
  let currentIndex;

  function showCurrent() {
    const index = Math.round(slides.scrollLeft / slides.clientWidth);
    if (index === currentIndex || !links[index]) return;
    currentIndex = index;
    loadFullSize(slides.children[index], links[index].href, link);
    viewer.querySelector("h2").textContent = links.length > 1 ? gettext("Picture %(number)s of %(total)s", { number: currentIndex + 1, total: links.length }) : gettext("Picture");
    viewer.querySelector("a").href = links[currentIndex].href;
    for (const button of viewer.querySelectorAll("[data-step]")) {
      button.hidden = links.length === 1;
      button.ariaDisabled = String(!links[currentIndex + Number(button.dataset.step)]); // `disabled` would lose the focus
    }
  }

  function goTo(index) {
    slides.scrollLeft = Math.max(0, Math.min(index, links.length - 1)) * slides.clientWidth;
    showCurrent();
  }

  slides.append(...links.map(makeSlide));
  goTo(links.indexOf(link));
  slides.focus();
  slides.addEventListener("scroll", showCurrent);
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
  return viewer;
}
