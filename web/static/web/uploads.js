import { gettext } from "./i18n.js";
import { addFullStop, describeRetry, readReason } from "./reasons.js";
import { pageHeaders, reloadIfOutdated } from "./requests.js";

const UPLOAD_URL = "/compose/media";
const TEMPORARY_STATUSES = [0, 429, 502, 503, 504]; // 0: no connection
const MAX_TRIES = 35; // ten minutes
const MAX_BACKOFF_SECONDS = 60; // a longer Retry-After is shown as an error
const REASONS_BY_STATUS = {
  0: gettext("You seem to be offline."),
  401: gettext("Your session has ended. Log in again."),
  404: gettext("This upload has expired. Add the file again."),
  413: gettext("This file is too large."),
};

const sleep = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));
let queue = Promise.resolve(); // one file at a time, so the first is ready early

// Autosaves store the keys, so an upload continues when the dialog closes and reappears when it opens.
export const uploads = new Map();
export const uploadOf = (row) => uploads.get(row.dataset.key);

// Fires "change". `state` is working, ready, failed or removed, and `note` describes the state.
export class Upload extends EventTarget {
  state = "working";
  note = gettext("Waiting…");
  key = String(Math.random()).slice(2); // the idempotency key
  #xhr;

  get kind() {
    return this.media?.kind ?? this.guessedKind ?? "image";
  }

  get isRefused() {
    return this.state === "failed" && !this.canRetry;
  }

  // `fields` has the file. Resolves when the upload is no longer working.
  async send(fields = this.fields) {
    this.update({ fields, state: "working", note: gettext("Waiting…"), canRetry: false });
    if (this.media) return this.follow(this.media);
    const body = new FormData();
    for (const [name, value] of Object.entries({ key: this.key, ...fields })) body.append(name, value);
    const warn = (event) => this.state === "working" && event.preventDefault();
    window.addEventListener("beforeunload", warn);
    queue = queue.then(() => this.#requestWithRetries("POST", UPLOAD_URL, body));
    await queue;
    window.removeEventListener("beforeunload", warn);
    await this.follow(this.media);
  }

  // Polls the state of a file that the server has, until it is processed.
  async follow(media) {
    this.media = media;
    for (let round = 0; this.state === "working"; round++) {
      await sleep(Math.min(round / 4, 3));
      await this.#requestWithRetries("GET", `${UPLOAD_URL}/${media.id}`);
    }
  }

  fail(reason, canRetry = false) {
    this.update({ state: "failed", note: addFullStop(reason[0].toUpperCase() + reason.slice(1)), canRetry });
  }

  remove() {
    this.update({ state: "removed" });
    this.#xhr?.abort();
  }

  update(changes) {
    if (this.state === "removed") return;
    Object.assign(this, { progress: null }, changes);
    this.dispatchEvent(new Event("change"));
  }

  async #requestWithRetries(method, url, body) {
    for (let tries = 1; this.state === "working"; tries++) {
      const xhr = await this.#request(method, url, body);
      const { status, response } = xhr;
      if (this.state === "removed") return;
      if (response?.media) return this.#accept(response.media);
      const seconds = Math.max(Number(xhr.getResponseHeader("Retry-After")) || 0, tries);
      if (!TEMPORARY_STATUSES.includes(status) || tries === MAX_TRIES || seconds > MAX_BACKOFF_SECONDS) {
        const reason = readReason(xhr, gettext("The upload failed."));
        return this.fail(REASONS_BY_STATUS[status] || reason, ![403, 404, 413, 422].includes(status));
      }
      this.update({ note: describeRetry(status) });
      await sleep(seconds + Math.random() / 2);
    }
  }

  #accept(media) {
    if (media.state === "failed") this.fail(media.error);
    else if (media.state === "ready") this.update({ media, state: "ready", note: "" });
    else this.update({ media, note: gettext("Processing…") });
  }

  // `fetch` can't report upload progress.
  #request(method, url, body) {
    const xhr = (this.#xhr = new XMLHttpRequest());
    xhr.open(method, url);
    xhr.responseType = "json";
    for (const header of Object.entries(pageHeaders)) xhr.setRequestHeader(...header);
    xhr.upload.onprogress = ({ loaded, total }) => this.update({ note: gettext("Uploading…"), progress: loaded / total });
    xhr.upload.onload = () => this.update({ note: gettext("Processing…") });
    xhr.onload = () => reloadIfOutdated(xhr);
    xhr.send(body);
    return new Promise((resolve) => (xhr.onloadend = () => resolve(xhr)));
  }
}

// Fills the <progress> and the status line within `container`.
export function showProgress(container, { state, note, progress }) {
  const [bar, line] = [container.querySelector("progress"), container.querySelector("[role=status]")];
  bar.hidden = state !== "working";
  if (progress) bar.value = progress;
  else bar.removeAttribute("value");
  if (line.textContent !== note) line.textContent = note; // screen readers announce each write
  line.classList.toggle("error", state === "failed");
}

export const findSizeProblem = (file, maxBytes) => file.size > maxBytes && gettext("This file is larger than %(size)s MB.", { size: maxBytes / 2 ** 20 });
