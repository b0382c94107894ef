// A file on its way to the server: it is sent, processed there, and then ready or failed.
const ADDRESS = "/compose/media";
const TEMPORARY = [0, 429, 502, 503, 504]; // 0: no connection
const MOST_TRIES = 6;
const LONGEST_PAUSE = 60; // seconds; a longer Retry-After is shown as an error
const REASONS = {
  0: "You seem to be offline",
  401: "Your session has ended. Log in again",
  404: "This upload has expired. Add the file again",
  413: "This file is too large",
};

const pause = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));
let queue = Promise.resolve(); // one file at a time, so the first is ready early

// Fires "change". `state` is working, ready, failed or removed, and `note` says it in words.
export class Upload extends EventTarget {
  state = "working";
  note = "Waiting…";
  key = String(Math.random()).slice(2); // a file that is sent again makes one upload
  #xhr;

  // `fields` has the file. Resolves when the upload is no longer working.
  async send(fields = this.fields) {
    this.update({ fields, state: "working", note: "Waiting…", canRetry: false });
    if (this.media) return this.follow(this.media);
    const body = new FormData();
    for (const [name, value] of Object.entries({ key: this.key, ...fields })) body.append(name, value);
    const warn = (event) => this.state === "working" && event.preventDefault();
    window.addEventListener("beforeunload", warn);
    queue = queue.then(() => this.#ask("POST", ADDRESS, body));
    await queue;
    window.removeEventListener("beforeunload", warn);
    await this.follow(this.media);
  }

  // Asks for the state of a file that the server has, until it is processed.
  async follow(media) {
    this.media = media;
    for (let round = 0; this.state === "working"; round++) {
      await pause(Math.min(round / 4, 3));
      await this.#ask("GET", `${ADDRESS}/${media.id}`);
    }
  }

  fail(reason, canRetry = false) {
    this.update({ state: "failed", note: `${reason[0].toUpperCase()}${reason.slice(1)}.`, canRetry });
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

  async #ask(method, address, body) {
    for (let tries = 1; this.state === "working"; tries++) {
      const xhr = await this.#request(method, address, body);
      const { status, response } = xhr;
      if (this.state === "removed") return;
      if (response?.media) return this.#accept(response.media);
      const seconds = Math.max(Number(xhr.getResponseHeader("Retry-After")) || 0, 2 ** (tries - 1));
      if (!TEMPORARY.includes(status) || tries === MOST_TRIES || seconds > LONGEST_PAUSE) {
        const reason = decodeURIComponent(xhr.getResponseHeader("X-Reason") || "The upload failed");
        return this.fail(REASONS[status] || reason, ![404, 413, 422].includes(status));
      }
      this.update({ note: `${status ? "The site is busy" : "No connection"}. Trying again…` });
      await pause(seconds + Math.random() / 2);
    }
  }

  #accept(media) {
    if (media.state === "failed") this.fail(media.error);
    else if (media.state === "ready") this.update({ media, state: "ready", note: "" });
    else this.update({ media, note: "Processing…" });
  }

  // `fetch` reports no progress of a request's body.
  #request(method, address, body) {
    const xhr = (this.#xhr = new XMLHttpRequest());
    xhr.open(method, address);
    xhr.responseType = "json";
    xhr.setRequestHeader("HX-Request", "true");
    xhr.setRequestHeader("X-Visitor", document.forms.act.elements.visitor.value);
    xhr.upload.onprogress = ({ loaded, total }) => this.update({ note: "Uploading…", progress: loaded / total });
    xhr.upload.onload = () => this.update({ note: "Processing…" });
    xhr.send(body);
    return new Promise((resolve) => (xhr.onloadend = () => resolve(xhr)));
  }
}

// Fills the <progress> and the status line within `place`.
export function showProgress(place, { state, note, progress }) {
  const [bar, line] = [place.querySelector("progress"), place.querySelector("[role=status]")];
  bar.hidden = state !== "working";
  if (progress) bar.value = progress;
  else bar.removeAttribute("value");
  if (line.textContent !== note) line.textContent = note; // screen readers repeat each write
  line.classList.toggle("error", state === "failed");
}

// Nothing if the browser can't read the file. The server may, as with HEIC.
export const decode = (file, width) => createImageBitmap(file, { resizeWidth: width, resizeQuality: "high" }).catch(() => {});

export const tooLarge = (file, most) => file.size > most && `This file is larger than ${most / 2 ** 20} MB`;
