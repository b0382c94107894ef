// A thread's page subscribes to its replies.
const MAX_REPLY_TOPICS = 90; // a connection has at most 100 subscriptions

export const conversation = () => document.querySelector(".conversation");
export const findTweet = (id) => document.getElementById(`t${id}`);
export const parseHtml = (html) => new DOMParser().parseFromString(html, "text/html").body;

// Returns the topics that deliver replies to the page's replies.
export function replyTopics() {
  const replies = [...document.querySelectorAll(".branch > .tweet:not(.gone)")];
  return replies.slice(-MAX_REPLY_TOPICS).map((reply) => `tweet:${reply.dataset.id}`);
}
