// Updates the numbers of likes, replies, reposts and followers. The first change of a number loads this module.
import { gettext, language, ngettext } from "./i18n.js";

const tenthsFormat = new Intl.NumberFormat(language, { useGrouping: false });
const LINK_HTML_BY_WORD = {
  follower: (number) => ngettext("<b>%(num)s</b> follower", "<b>%(num)s</b> followers", number),
  like: (number) => ngettext("<b>%(num)s</b> like", "<b>%(num)s</b> likes", number),
  quote: (number) => ngettext("<b>%(num)s</b> quote", "<b>%(num)s</b> quotes", number),
  repost: (number) => ngettext("<b>%(num)s</b> repost", "<b>%(num)s</b> reposts", number),
};

// Python rounds the tie 1.25 down to an even digit, and `toFixed` rounds it up.
const roundToTenths = (number) => tenthsFormat.format(number % 1 === 0.25 ? number - 0.05 : number.toFixed(1));

// Gives the same text as the filter `shorten` in web/templating.py.
export function shorten(number) {
  // Translators: This abbreviates millions on a small button, as in 1.2M.
  if (number >= 1e6) return gettext("%(number)sM", { number: roundToTenths(number / 1e6) });
  // Translators: This abbreviates thousands on a small button, as in 1.2K.
  if (number >= 1e3) return gettext("%(number)sK", { number: roundToTenths(number / 1e3) });
  return String(number || "");
}

// Updates a link such as "3 likes".
export function showNumber(link, number, word) {
  link.innerHTML = LINK_HTML_BY_WORD[word](Number(number));
}

function showCount(button, number) {
  const text = button?.querySelector("span");
  if (!text) return;
  const label = button.getAttribute("aria-label").replace(text.textContent || "0", shorten(number) || "0");
  button.setAttribute("aria-label", label);
  text.textContent = shorten(number);
}

export function showCounts({ id, num_likes, num_replies, num_reposts, num_quotes, poll, link_preview }) {
  if (poll) import("./polls.js").then(({ updatePoll }) => updatePoll(id, poll));
  const tweets = [...document.querySelectorAll(`.tweet[data-id="${id}"]`)];
  if (tweets.some((tweet) => tweet.querySelector(":not(.quoted) > .link-preview")?.getAttribute("href") !== link_preview?.url)) {
    import("./link_previews.js").then(({ updatePreview }) => updatePreview(id, link_preview));
  }
  for (const link of document.querySelectorAll(`[data-stats="${id}"] a`)) {
    const { word } = link.dataset;
    const number = { like: num_likes, repost: num_reposts, quote: num_quotes }[word];
    showNumber(link, number, word);
    link.hidden = !number;
  }
  for (const actions of document.querySelectorAll(`[data-actions="${id}"]`)) {
    showCount(actions.querySelector(".reply"), num_replies);
    showCount(actions.querySelector("summary.repost"), num_reposts + num_quotes);
    showCount(actions.querySelector(".like"), num_likes);
  }
}
