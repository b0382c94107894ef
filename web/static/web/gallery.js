// Pictures in cards. A GIF plays while it is in sight, and a video stops when it is out of sight.
import { handlers } from "./updates.js";

const stillness = matchMedia("(prefers-reduced-motion: reduce)");
const started = new WeakSet(); // GIFs that play, or that the reader has paused
const failed = new Set();

const sight = new IntersectionObserver((entries) => {
  for (const { target: video, isIntersecting } of entries) {
    if (isIntersecting) start(video);
    else stop(video);
  }
}, { threshold: 0.25 });

function start(video) {
  if (!video.loop || started.has(video) || stillness.matches || navigator.connection?.saveData) return;
  started.add(video);
  video.muted = true; // a copied element ignores its attribute
  video.play().catch(() => {}); // its controls still work
}

function stop(video) {
  if (video.paused || [document.fullscreenElement, document.pictureInPictureElement].includes(video)) return;
  video.pause();
  started.delete(video);
}

function watchVideos() {
  for (const video of document.querySelectorAll(".gallery video")) sight.observe(video);
}

// Pictures get new addresses when their tweet loses a reader. The others load its card again, once.
export function renewCard(element, address) {
  const id = element.closest(".tweet")?.dataset.id;
  if (!id || failed.has(address)) return;
  failed.add(address);
  handlers.tweet_edited({ id }).catch(() => {}); // offline
}

export function startGalleries() {
  const main = document.querySelector("main");
  watchVideos();
  new MutationObserver(watchVideos).observe(main, { childList: true, subtree: true });
  main.addEventListener("error", ({ target }) => target.closest(".gallery") && renewCard(target, target.src), true);
}
