// Media in cards.
function watchVideos() {
  const videos = document.querySelectorAll(".gallery video");
  if (videos.length) import("./videos.js").then(({ observer }) => videos.forEach((video) => observer.observe(video)), () => {});
}

export function startGalleries() {
  const main = document.querySelector("main");
  watchVideos();
  new MutationObserver(watchVideos).observe(main, { childList: true, subtree: true });
  main.addEventListener("error", ({ target }) => target.matches(".emoji") ? target.replaceWith(target.alt) : target.closest(".gallery, audio") && import("./expired_files.js").then(({ reloadCard }) => reloadCard(target, target.src), () => {}), true);
  main.addEventListener("play", ({ target }) => target.matches("audio") && import("./sounds.js").then(({ keep }) => keep(target), () => {}), true);
  // The installed iPhone app has no way back from a document (WebKit bug 236943).
  main.addEventListener("click", (event) => {
    const row = navigator.standalone && event.target.closest("a.file-row");
    if (!row) return;
    event.preventDefault();
    import("./documents.js").then(({ shareDocument }) => shareDocument(row));
  });
}
