// Puts new replies below the tweet that they answer on a thread's page.
import { conversation, find, parse } from "./threads.js";

const box = (className) => Object.assign(document.createElement("div"), { className });

function insert(branch, parent) {
  const authorOf = (tweet) => tweet.dataset.people.split(" ")[0];
  const isPart = parent.matches(".focus, .parts > * > *") && authorOf(parent) === authorOf(branch.firstChild);
  if (isPart) {
    if (!conversation().querySelector(".parts")) conversation().prepend(box("parts"));
    conversation().querySelector(".parts").append(branch);
    const replyBox = document.querySelector("#reply:has(~ .conversation)"); // it would split the parts
    replyBox?.before(replyBox.nextElementSibling, conversation());
  } else if (parent.matches(".focus")) {
    conversation().insertBefore(branch, conversation().querySelector(":scope > :is(.branch, .more-replies)"));
  } else {
    if (!parent.nextElementSibling?.matches(".below")) parent.after(box("below"));
    parent.nextElementSibling.prepend(branch);
  }
}

// Returns the reply, or nothing if the page lacks the tweet that it answers.
function place(card) {
  const reply = parse(card).querySelector(".tweet");
  const parent = conversation() && find(reply.dataset.parent);
  if (!parent || find(reply.dataset.id)) return;
  const branch = box("branch");
  branch.append(reply);
  insert(branch, parent);
  window.htmx.process(branch);
  window.htmx.trigger(branch, "htmx:load");
  return reply;
}

export function showOwnReply(card) {
  place(card)?.scrollIntoView({ block: "nearest" });
}

// Goes to the first of them. Rejects if one could not be loaded; a deleted one is skipped.
export async function showReplies(ids) {
  const load = async (id) => {
    const answer = await fetch(`/t/${id}?thread=1`, { headers: { "HX-Request": "true" } });
    if (!answer.ok && answer.status !== 404) throw new Error(`no reply: ${answer.status}`);
    return answer.text();
  };
  const placed = (await Promise.all(ids.map(load))).filter(Boolean).map(place);
  [...document.querySelectorAll(".tweet")].find((tweet) => placed.includes(tweet))?.focus();
}
