// The "Preview link" button. Links are sent to the server only when it is pressed,
// because they may be single-use or meant for a direct message.
import { gettext } from "./i18n.js";
import { addFullStop, readReason } from "./reasons.js";
import { request } from "./requests.js";

const POLL_MS = 1000;
const MAX_ATTEMPTS = 40;
const LINK_PATTERN = /\S+\.\S{2,}/g;

export function startLinkChoice(form) {
  const textarea = form.elements.content;
  const button = form.querySelector(".link-choice button");
  const result = form.querySelector(".link-choice [role=status]");
  const readLinks = () => textarea.value.match(LINK_PATTERN)?.join(" ") ?? "";
  let currentQuery; // the query whose result is awaited or shown

  function clearPreview() {
    currentQuery = undefined;
    result.replaceChildren();
  }

  async function fetchPreview() {
    const query = (currentQuery = { content: readLinks() });
    result.textContent = gettext("Fetching the page…");
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const response = await request("/compose/preview", { method: "POST", body: new URLSearchParams(query) }).catch(() => {});
      const html = await response?.text();
      if (currentQuery !== query) return;
      if (response?.status === 200) return (result.innerHTML = html);
      if (response?.status === 204) return (result.textContent = gettext("This text gets no preview."));
      if (response?.status !== 202) return (result.textContent = addFullStop(readReason(response)));
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
      if (currentQuery !== query || !result.offsetParent) return currentQuery === query && clearPreview(); // the links changed, or the preview was hidden
    }
    result.textContent = gettext("The preview is not ready yet. Try again.");
  }

  button.hidden = false;
  button.addEventListener("click", fetchPreview);
  form.addEventListener("input", () => currentQuery && currentQuery.content !== readLinks() && clearPreview());
  form.addEventListener("reset", clearPreview);
}
