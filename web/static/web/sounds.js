// One sound plays at a time, and it goes on when a live update replaces its post.
let current;

export function keep(sound) {
  if (current !== sound) current?.pause();
  current = sound;
  // The post may have been replaced while this module was loading.
  if (!sound.isConnected && putBack(document)) sound.play().catch(() => {});
}

function putBack(container) {
  const replacement = container?.querySelector(`[data-sound="${current.dataset.sound}"]`);
  if (!replacement) return false;
  replacement.replaceWith(current);
  for (let cover = current.closest("details"); cover; cover = cover.parentElement.closest("details")) cover.open = true;
  return true;
}

// A browser pauses a removed player only later, so it does not notice if the player is back by then.
new MutationObserver((records) => {
  if (!current || current.isConnected || current.error) return;
  // A page may show a post twice, so only the change that removed the player counts.
  putBack(records.find(({ removedNodes }) => [...removedNodes].some((node) => node.contains(current)))?.target);
}).observe(document.querySelector("main"), { childList: true, subtree: true });
