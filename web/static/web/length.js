// The length of a text. The server counts the words that may hold a link or an emoji, so their rules exist once.
const LIGHT = /[\0-\u10ff\u2000-\u200d\u2010-\u201f\u2032-\u2037]/u;
const EMOJI = /\p{Extended_Pictographic}|\p{Regional_Indicator}|\u20e3/u;
const MAY_BE_LINK = /[^.]\.\p{L}|:\/\//u;
const LINK = /(?:https?:\/\/|[\w-]+\.[a-z]{2,}\/)[!-~]+/gi;
const LINK_LENGTH = 23;
const MOST_ASKED = 4000; // characters; the server refuses longer texts
const graphemes = window.Intl?.Segmenter && new Intl.Segmenter(undefined, { granularity: "grapheme" });
const counted = new Map();

const split = (text) => text.trim().normalize("NFC").split(/([ \n])/);

// Exact for plain words. For others it stands until the server answers.
function estimate(word) {
  const text = word.replace(LINK, "x".repeat(LINK_LENGTH));
  let length = 0;
  for (const { segment } of graphemes ? graphemes.segment(text) : [...text].map((segment) => ({ segment }))) {
    if (EMOJI.test(segment)) length += 2;
    else for (const character of segment) length += LIGHT.test(character) ? 1 : 2;
  }
  return length;
}

export const measure = (text) => split(text).reduce((sum, word) => sum + (counted.get(word) ?? estimate(word)), 0);

// Makes `measure` exact for this text.
export async function askLengths(text) {
  const words = split(text).filter((word) => !counted.has(word) && (MAY_BE_LINK.test(word) || EMOJI.test(word)));
  if (!words.length || text.length > MOST_ASKED || !navigator.onLine) return;
  const body = new URLSearchParams({ words: words.join(" ") });
  const answer = await fetch("/compose/lengths", { method: "POST", headers: { "HX-Request": "true" }, body });
  const { lengths } = await answer.json();
  words.forEach((word, number) => counted.set(word, lengths[number]));
}
