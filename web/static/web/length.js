// The server measures words that may hold a link, a handle or an emoji, so its rules are not repeated here.
import { request } from "./requests.js";

const SINGLE_WEIGHT_PATTERN = /[\0-\u10ff\u2000-\u200d\u2010-\u201f\u2032-\u2037]/u;
const EMOJI_PATTERN = /\p{Extended_Pictographic}|\p{Regional_Indicator}|\u20e3/u;
const POSSIBLE_LINK_PATTERN = /[^.]\.\p{L}|:\/\/|.@\d/u;
const LINK_PATTERN = /(?:https?:\/\/|[\w-]+\.[a-z]{2,}\/)[!-~]+/gi;
const LINK_LENGTH = 23;
const MAX_REQUEST_LENGTH = 4000; // characters; the server refuses longer texts
const graphemes = window.Intl?.Segmenter && new Intl.Segmenter(undefined, { granularity: "grapheme" });
const exactLengths = new Map();

const split = (text) => text.trim().normalize("NFC").split(/([ \n])/);

// The estimate is exact for plain words. For other words it is used until the server responds.
function estimate(word) {
  const text = word.replace(LINK_PATTERN, "x".repeat(LINK_LENGTH));
  let length = 0;
  for (const { segment } of graphemes ? graphemes.segment(text) : [...text].map((segment) => ({ segment }))) {
    if (EMOJI_PATTERN.test(segment)) length += 2;
    else for (const character of segment) length += SINGLE_WEIGHT_PATTERN.test(character) ? 1 : 2;
  }
  return length;
}

export const measure = (text) => split(text).reduce((sum, word) => sum + (exactLengths.get(word) ?? estimate(word)), 0);

// Makes `measure` exact for this text.
export async function fetchLengths(text) {
  const words = split(text).filter((word) => !exactLengths.has(word) && (POSSIBLE_LINK_PATTERN.test(word) || EMOJI_PATTERN.test(word)));
  if (!words.length || text.length > MAX_REQUEST_LENGTH || !navigator.onLine) return;
  const body = new URLSearchParams({ words: words.join(" ") });
  const response = await request("/compose/lengths", { method: "POST", body });
  const { lengths } = await response.json();
  words.forEach((word, index) => exactLengths.set(word, lengths[index]));
}
