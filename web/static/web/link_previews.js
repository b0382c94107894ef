// Adds and removes link previews on an open page, without moving what the reader is looking at.
const tweetsOf = (id) => document.querySelectorAll(`.tweet[data-id="${id}"]`);
const OWN = ":not(.quoted) > .link-preview";
const waiting = new WeakMap(); // the observer of each tweet whose change waits

// The visitor's own tweet changes at once, because they expect its preview. Others wait until they are out of sight.
function whenHarmless(tweet, change) {
  waiting.get(tweet)?.disconnect();
  const isOwn = tweet.querySelector(":scope > header .name")?.getAttribute("href") === `/@${document.body.dataset.visitor}`;
  const observer = new IntersectionObserver((entries) => {
    if (entries.at(-1).isIntersecting && !isOwn) return;
    observer.disconnect();
    const before = tweet.getBoundingClientRect().bottom;
    change();
    // Most browsers keep the view still by themselves, and then the difference is 0.
    if (before <= 0) scrollBy({ top: tweet.getBoundingClientRect().bottom - before, behavior: "instant" });
  });
  waiting.set(tweet, observer);
  observer.observe(tweet);
}

function replace(tweet, loaded) {
  tweet.querySelector(OWN)?.remove();
  const preview = loaded?.querySelector(OWN);
  // A preview with a muted word stays away from a tweet that is not folded.
  if (!preview || (loaded.querySelector(".filtered") && !tweet.querySelector(".filtered"))) return;
  tweet.querySelector(".text .content").after(preview.cloneNode(true));
  const remover = loaded.querySelector("[data-removes-preview]")?.cloneNode(true);
  if (!remover || tweet.querySelector("[data-removes-preview]")) return;
  tweet.querySelector('.actions [href$="/delete"]').before(remover);
  window.htmx.process(remover);
}

export async function showPreview(id, preview) {
  let loaded;
  if (preview) {
    const answer = await fetch(`/t/${id}`, { headers: { "HX-Request": "true" } }).catch(() => {});
    if (!answer?.ok) return;
    loaded = new DOMParser().parseFromString(await answer.text(), "text/html").querySelector(".tweet");
  }
  for (const tweet of tweetsOf(id)) whenHarmless(tweet, () => replace(tweet, loaded));
}
