// The attachments of a composer. Each is a row with the form's fields `media_id` and `media_alt`.
import { readOwnAutosave, writeAutosave } from "./autosave.js";
import { gettext, pgettext } from "./i18n.js";
import { toast } from "./toast.js";
import { showProgress, findSizeProblem, Upload, uploadOf, uploads } from "./uploads.js";

const renderButton = (action, text, style = "quiet") => `<button type="button" class="button ${style}" data-do="${action}">${text}</button>`;
const ROW_HTML = `<p class="file-name" dir="auto"></p><button type="button" class="thumb" data-do="open"><canvas aria-hidden="true"></canvas><img alt="" hidden>
  <span class="undescribed">${gettext("Describe")}</span><span class="described">${gettext("Described")}</span></button><progress></progress>
  <input type="hidden" name="media_id"><textarea name="media_alt" rows="2" dir="auto"></textarea>
  <p role="status"></p>${renderButton("retry", gettext("Try again"))}
  <div class="handles"><b></b>${renderButton("up", pgettext("move", "Earlier"))}${renderButton("down", pgettext("move", "Later"))}${renderButton("close", gettext("Done"), "")}</div>
  <button type="button" class="plain" data-do="remove"><i class="i close"></i></button>`;

const listOf = (form) => form.querySelector(".attachments");
const rowsOf = (form) => [...(listOf(form)?.children ?? [])];
export const uploadsOf = (form) => rowsOf(form).map(uploadOf);

let controls; // once loaded, it runs at once, because only a tap itself may open the keyboard
const withControls = (use) => (controls ? use(controls) : import("./attachment_controls.js").then((module) => use((controls = module)), () => {}));

export function listAttachments(form) {
  return rowsOf(form).map((row) => ({
    key: row.dataset.key,
    id: row.querySelector("[name=media_id]").value,
    alt: row.querySelector("textarea").value,
    isRefused: uploadOf(row)?.isRefused,
  }));
}

export function restoreAttachments(form, attachments = []) {
  listOf(form).replaceChildren();
  for (const { id, alt, key = id, isRefused } of attachments) {
    if (!uploads.has(key)) {
      if (isRefused) continue;
      uploads.set(key, new Upload());
      if (id) uploads.get(key).follow({ id });
      else uploads.get(key).fail(gettext("This upload did not finish. Add the file again."));
    }
    addRow(form, key, alt);
  }
}

function addFiles(form, files) {
  if (form.elements.content.readOnly) return; // the form is being sent
  const limits = listOf(form).dataset;
  for (const file of files) {
    const isIn = (extensions) => extensions.split(",").includes(file.name.toLowerCase().match(/\.\w+$/)?.[0]);
    const guessedKind = isIn(limits.sounds) ? "audio" : file.type.match(/^(image|video)\//)?.[1] ?? "file";
    const kinds = [...uploadsOf(form).map(({ kind }) => kind), guessedKind];
    const others = kinds.filter((kind) => kind !== "file");
    if (kinds.length > limits.most || (others.length > 1 && others.some((kind) => kind !== "image"))) {
      toast(gettext("You can attach up to %(limit)s files: documents, and either pictures or one video, GIF or sound.", { limit: limits.most }), { role: "alert" });
      continue;
    }
    const upload = Object.assign(new Upload(), { guessedKind, name: file.name });
    const { key } = upload;
    uploads.set(key, upload);
    const isStill = file.type.startsWith("image/") && file.type !== "image/gif";
    const problem = findSizeProblem(file, isStill ? limits.maxImageBytes : isIn(limits.documents) ? limits.maxDocumentBytes : limits.maxVideoBytes);
    if (problem) upload.fail(problem);
    else upload.send({ file });
    upload.addEventListener("change", () => (upload.media || upload.isRefused) && saveResult(form.dataset.autosave, upload));
    addRow(form, key, "");
  }
  form.dispatchEvent(new Event("input"));
}

// Sets only the result, because another form may have changed the autosave during the upload.
function saveResult(name, { key, media, isRefused }) {
  const autosave = readOwnAutosave(name);
  const attachment = autosave?.pictures?.find((attachment) => attachment.key === key);
  if (!attachment) return;
  Object.assign(attachment, { id: media?.id, isRefused });
  writeAutosave(name, autosave);
}

function addRow(form, key, alt) {
  const upload = uploads.get(key);
  const row = Object.assign(document.createElement("li"), { innerHTML: ROW_HTML });
  row.dataset.key = key;
  const placeholder = gettext("Describe it for people who can't see it");
  Object.assign(row.querySelector("textarea"), { value: alt, placeholder, maxLength: listOf(form).dataset.altLength });
  listOf(form).append(row);
  function update() {
    if (upload.state === "removed") row.remove();
    else updateRow(row, upload);
    withControls(({ labelRows }) => labelRows(listOf(form)));
    form.dispatchEvent(new Event("uploads"));
  }
  upload.addEventListener("change", update);
  update();
  withControls(({ showLocalPreview }) => showLocalPreview(row));
}

function updateRow(row, upload) {
  const { state, media, canRetry, name = "" } = upload;
  showProgress(row, upload);
  row.dataset.state = state;
  row.firstChild.textContent = /file|audio/.test(upload.kind) ? media?.name || name || gettext("Sound") : "";
  row.querySelector("[name=media_id]").value = media?.id ?? "";
  row.querySelector("[data-do=retry]").hidden = !canRetry;
  if (state === "ready") Object.assign(row.querySelector("img"), { src: media.preview_url, hidden: false });
}

// The two most urgent actions work even if the other module cannot be loaded.
function runAction(form, row, action) {
  const upload = uploadOf(row);
  if (action === "retry") upload.send();
  else if (action === "remove") upload.remove();
  else return withControls((controls) => controls.runAction(form, row, action));
  form.querySelector(".attach").focus();
  form.dispatchEvent(new Event("input"));
}

// Replaces the fallback file fields. The form fires "uploads" when an upload changes.
export function startAttaching(form) {
  const { accept, documents, sounds } = listOf(form).dataset;
  const fileInput = Object.assign(document.createElement("input"), { type: "file", multiple: true, hidden: true, accept });
  form.querySelector("details.files").replaceWith(fileInput);
  form.removeAttribute("enctype");
  // Ten descriptions can exceed the size of a plain form, so a form with attachments is sent like an upload.
  form.addEventListener("htmx:confirm", () => (form.enctype = rowsOf(form).length ? "multipart/form-data" : "application/x-www-form-urlencoded"));
  for (const button of form.querySelectorAll(".attach, .attach-file")) {
    button.hidden = false;
    button.addEventListener("click", () => Object.assign(fileInput, { accept: button.matches(".attach") ? accept : `${sounds},${documents}` }).click());
  }
  form.addEventListener("beforeinput", () => withControls(() => {}));
  for (const row of form.querySelectorAll("[data-posted]")) {
    const media = JSON.parse(row.dataset.posted);
    uploads.set(media.id, Object.assign(new Upload(), { state: "ready", note: "", media }));
  }
  restoreAttachments(form, listAttachments(form));

  fileInput.addEventListener("change", () => {
    addFiles(form, fileInput.files);
    fileInput.value = ""; // so that the same file can be chosen again
  });
  form.addEventListener("paste", (event) => {
    const { files, types } = event.clipboardData;
    if (!files.length || types.includes("text/rtf")) return; // office programs add an image of their text
    event.preventDefault();
    addFiles(form, files);
  });
  listOf(form).addEventListener("click", ({ target }) => {
    const action = target.closest("[data-do]")?.dataset.do;
    if (action) runAction(form, target.closest("li"), action);
  });
}

export function startDropping(selector) {
  let isFromPage = false; // a tweet's image that is dragged by mistake is also a file
  document.addEventListener("dragstart", () => (isFromPage = true));
  document.addEventListener("dragend", () => (isFromPage = false));
  for (const name of ["dragover", "dragleave", "drop"]) {
    document.addEventListener(name, (event) => {
      const form = (document.querySelector("dialog[open]") || document.querySelector("main")).querySelector(selector);
      if (!form || isFromPage || !event.dataTransfer.types.includes("Files")) return;
      event.preventDefault();
      form.classList.toggle("dropping", name === "dragover");
      if (name !== "drop") return;
      addFiles(form, event.dataTransfer.files);
      form.elements.content.focus();
    });
  }
}
