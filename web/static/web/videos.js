// A GIF plays while it is in view, and a video stops when it is out of view.
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const startedGifs = new WeakSet(); // GIFs that play, or that the reader has paused

export const observer = new IntersectionObserver((entries) => {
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
