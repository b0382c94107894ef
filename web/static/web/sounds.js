// One sound plays at a time, and it goes on when a live update replaces its post.
let current;

export function keep(sound) {
  if (current !== sound) current?.pause();
  current = sound;
}

// A browser pauses a removed player only later, so it does not notice if the player is back by then.
new MutationObserver((records) => {
  if (!current || current.isConnected || current.error) return;
  const selector = `[data-sound="${current.dataset.sound}"]`;
  // A page may show a post twice, so only the change that removed the player counts.
  const { target } = records.find(({ removedNodes }) => [...removedNodes].some((node) => node.contains(current))) ?? {};
  const replacement = target?.querySelector(selector);
  if (!replacement) return;
  replacement.replaceWith(current);
  for (let cover = current.closest("details"); cover; cover = cover.parentElement.closest("details")) cover.open = true;
}).observe(document.querySelector("main"), { childList: true, subtree: true });
