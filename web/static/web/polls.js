// Live updates of polls. New numbers change in place, so ticked boxes stay ticked.
import { ngettext } from "./i18n.js";
import { request } from "./requests.js";

const pollsOf = (id) => document.querySelectorAll(`.tweet[data-id="${id}"] [data-poll="${id}"]`);

function updateCounts(element, { options, num_voters }) {
  element.querySelector(".voters").textContent =
    options.length > 1 ? ngettext("%(num)s voter", "%(num)s voters", num_voters) : ngettext("%(num)s confirmation", "%(num)s confirmations", num_voters);
  const maxVotes = Math.max(...options.map((option) => option.num_votes));
  element.querySelectorAll("li:has(progress)").forEach((row, index) => {
    const [value, max] = [options[index].num_votes, num_voters || 1];
    Object.assign(row.querySelector("progress"), { max, value });
    row.querySelector("b").textContent = `${Math.round((100 * value) / max)}%`;
    row.classList.toggle("leads", maxVotes > 0 && value === maxVotes);
  });
}

async function reload(id) {
  const response = await request(`/t/${id}`).catch(() => {});
  if (!response?.ok) return;
  const poll = new DOMParser().parseFromString(await response.text(), "text/html").querySelector(`[data-poll="${id}"]`);
  for (const element of poll ? pollsOf(id) : []) window.htmx.swap(element, poll.outerHTML, { swapStyle: "outerHTML" });
}

// A poll that has ended, was reset, or got the reader's vote elsewhere is loaded again.
export function updatePoll(id, poll) {
  const state = `${poll.round} ${poll.ended} ${poll.choices}`;
  if ([...pollsOf(id)].some((element) => element.dataset.state !== state)) return reload(id);
  for (const element of pollsOf(id)) updateCounts(element, poll);
}
