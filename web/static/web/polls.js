// Live updates of polls. New numbers change in place, so ticked boxes stay ticked.
const pollsOf = (id) => document.querySelectorAll(`.tweet[data-id="${id}"] [data-poll="${id}"]`);

function showNumbers(shown, { options, num_voters }) {
  shown.querySelector(".voters").textContent = `${num_voters} voter${num_voters === 1 ? "" : "s"}`;
  const most = Math.max(...options.map((option) => option.num_votes));
  shown.querySelectorAll("li:has(progress)").forEach((row, place) => {
    const [value, max] = [options[place].num_votes, num_voters || 1];
    Object.assign(row.querySelector("progress"), { max, value });
    row.querySelector("b").textContent = `${Math.round((100 * value) / max)}%`;
    row.classList.toggle("leads", most > 0 && value === most);
  });
}

async function reload(id) {
  const answer = await fetch(`/t/${id}`, { headers: { "HX-Request": "true" } }).catch(() => {});
  if (!answer?.ok) return;
  const poll = new DOMParser().parseFromString(await answer.text(), "text/html").querySelector(`[data-poll="${id}"]`);
  for (const shown of poll ? pollsOf(id) : []) window.htmx.swap(shown, poll.outerHTML, { swapStyle: "outerHTML" });
}

// A poll that has ended, was reset, or got the reader's vote elsewhere is loaded again.
export function showPoll(id, poll) {
  const state = `${poll.round} ${poll.ended} ${poll.choices}`;
  if ([...pollsOf(id)].some((shown) => shown.dataset.state !== state)) return reload(id);
  for (const shown of pollsOf(id)) showNumbers(shown, poll);
}
