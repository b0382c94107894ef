// The elements of a thread's page.
export const conversation = () => document.querySelector(".conversation");
export const findTweet = (id) => document.getElementById(`t${id}`);
export const parseHtml = (html) => new DOMParser().parseFromString(html, "text/html").body;
