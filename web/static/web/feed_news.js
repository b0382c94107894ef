import { request } from "./requests.js";

// Returns whether the page's list has tweets that the page lacks. Following a user or muting a word sends a "reset"
// event, but the change may not add any tweets, or the page may have been loaded after it.
export async function hasNewTweets() {
  const response = await request(document.querySelector(".new-items").getAttribute("hx-get"));
  if (!response.ok) throw new Error(`no feed: ${response.status}`);
  const feed = new DOMParser().parseFromString(await response.text(), "text/html");
  const isNew = ({ dataset }) => !document.querySelector(`#feed .tweet[data-id="${dataset.id}"]`);
  const areNew = [...feed.querySelectorAll(".tweet[data-id]")].map(isNew);
  // Older tweets move up when others are hidden. They are no news if the page can load them at its end.
  const lastKnown = document.querySelector("#feed > .next") ? areNew.lastIndexOf(false) : -1;
  return (lastKnown < 0 ? areNew : areNew.slice(0, lastKnown)).includes(true);
}
