// Media in cards. A GIF plays while it is in view, and a video stops when it is out of view.
import { handlers } from "./updates.js";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const startedGifs = new WeakSet(); // GIFs that play, or that the reader has paused
const failedUrls = new Set();

const observer = new IntersectionObserver((entries) => {
  for (const { target: video, isIntersecting } of entries) {
    if (isIntersecting) start(video);
    else stop(video);
  }
}, { threshold: 0.25 });

function start(video) {
  if (!video.loop || startedGifs.has(video) || reducedMotion.matches || navigator.connection?.saveData) return;
  startedGifs.add(video);
  video.muted = true; // a cloned video ignores the muted attribute
  video.play().catch(() => {}); // its controls still work
}

function stop(video) {
  if (video.paused || video.webkitDisplayingFullscreen || [document.fullscreenElement, document.pictureInPictureElement].includes(video)) return;
  video.pause();
  startedGifs.delete(video);
}

function watchVideos() {
  for (const video of document.querySelectorAll(".gallery video")) observer.observe(video);
}

// Media get new URLs when a reader loses access to their tweet. Other readers reload the card once.
export function reloadCard(element, url) {
  const id = element.closest(".tweet")?.dataset.id;
  if (!id || failedUrls.has(url)) return;
  failedUrls.add(url);
  handlers.tweet_edited({ id }).catch(() => {}); // offline
}

export function startGalleries() {
  const main = document.querySelector("main");
  watchVideos();
  new MutationObserver(watchVideos).observe(main, { childList: true, subtree: true });
  main.addEventListener("error", ({ target }) => target.closest(".gallery") && reloadCard(target, target.src), true);
}
