// A follow resets the home feed, but it may bring no tweet, or the page may have been loaded after it.
export async function hasNews() {
  const answer = await fetch("/home", { headers: { "HX-Request": "true" } });
  if (!answer.ok) throw new Error(`no feed: ${answer.status}`);
  const feed = new DOMParser().parseFromString(await answer.text(), "text/html");
  const isNew = ({ dataset }) => !document.querySelector(`#feed .tweet[data-id="${dataset.id}"]`);
  return [...feed.querySelectorAll(".tweet[data-id]")].some(isNew);
}
