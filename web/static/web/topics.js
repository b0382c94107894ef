// The topics of live updates that the page subscribes to.
const MAX_REPLY_TOPICS = 90; // a connection has at most 100 subscriptions

export const topic = () => document.querySelector("[data-live]")?.dataset.live;
export const topics = () => [topic(), document.querySelector("[data-live]")?.dataset.alsoLive].filter(Boolean);

// Returns the topics that deliver replies to the page's replies.
export function replyTopics() {
  const replies = [...document.querySelectorAll(".branch > .tweet:not(.gone)")];
  return replies.slice(-MAX_REPLY_TOPICS).map((reply) => `tweet:${reply.dataset.id}`);
}
