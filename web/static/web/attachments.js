// The attachments of a composer. Each is a row with the form's fields `media_id` and `media_alt`.
import { readOwnAutosave, writeAutosave } from "./autosave.js";
import { gettext, ngettext, pgettext } from "./i18n.js";
import { toast } from "./toast.js";
import { showProgress, findSizeProblem, Upload } from "./uploads.js";

const renderButton = (action, text, style = "quiet") => `<button type="button" class="button ${style}" data-do="${action}">${text}</button>`;
const ROW_HTML = `<button type="button" class="thumb" data-do="open"><canvas aria-hidden="true"></canvas><img alt="" hidden>
  <span class="undescribed">${gettext("Describe")}</span><span class="described">${gettext("Described")}</span></button><progress></progress>
  <input type="hidden" name="media_id"><textarea name="media_alt" rows="2" dir="auto"></textarea>
  <p role="status"></p>${renderButton("retry", gettext("Try again"))}
  <div class="handles"><b></b>${renderButton("up", pgettext("move", "Earlier"))}${renderButton("down", pgettext("move", "Later"))}${renderButton("close", gettext("Done"), "")}</div>
  <button type="button" class="plain" data-do="remove"><i class="i close"></i></button>`;

// Autosaves store the keys, so an upload continues when the dialog closes and reappears when it opens.
const uploads = new Map();

const listOf = (form) => form.querySelector(".attachments");
const rowsOf = (form) => [...(listOf(form)?.children ?? [])];
const isVideo = (file) => file?.type.startsWith("video/");
const isVideoOrGif = ({ media, fields }) => (media?.kind ? media.kind !== "image" : isVideo(fields?.file));

export const uploadsOf = (form) => rowsOf(form).map((row) => uploads.get(row.dataset.key));

export function listAttachments(form) {
  return rowsOf(form).map((row) => ({
    key: row.dataset.key,
    id: row.querySelector("[name=media_id]").value,
    alt: row.querySelector("textarea").value,
    isRefused: uploads.get(row.dataset.key)?.isRefused,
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
    const others = uploadsOf(form);
    if (others.length >= limits.most || others.some(isVideoOrGif) || (others.length && isVideo(file))) {
      const text = ngettext("You can attach up to %(num)s picture, or one video or GIF", "You can attach up to %(num)s pictures, or one video or GIF", Number(limits.most));
      toast(text, { role: "alert" });
      continue;
    }
    const upload = new Upload();
    const { key } = upload;
    uploads.set(key, upload);
    const isStill = file.type.startsWith("image/") && file.type !== "image/gif";
    const problem = findSizeProblem(file, isStill ? limits.maxImageBytes : limits.maxVideoBytes);
    if (problem) upload.fail(problem);
    else upload.send({ file });
    upload.name = file.name;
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
    labelRows(form);
    form.dispatchEvent(new Event("uploads"));
  }
  upload.addEventListener("change", update);
  update();
  const file = upload.fields?.file;
  if (file?.type.startsWith("image/")) import("./local_previews.js").then(({ drawPreview }) => drawPreview(row.querySelector("canvas"), file), () => {});
}

function updateRow(row, upload) {
  const { state, media, canRetry, name = "" } = upload;
  showProgress(row, upload);
  row.dataset.state = state;
  row.querySelector(".thumb").dataset.label = state === "failed" ? name : { gif: "GIF", video: gettext("Video") }[media?.kind] || "";
  row.querySelector("[name=media_id]").value = media?.id ?? "";
  row.querySelector("[data-do=retry]").hidden = !canRetry;
  if (state === "ready") Object.assign(row.querySelector("img"), { src: media.preview_url, hidden: false });
}

function labelRows(form) {
  const rows = rowsOf(form);
  rows.forEach((row, index) => {
    const isVideoRow = isVideoOrGif(uploads.get(row.dataset.key));
    const values = { number: index + 1, total: rows.length };
    const [open, , up, down, , remove] = row.querySelectorAll("button");
    open.ariaLabel = isVideoRow ? gettext("Describe the video") : gettext("Describe picture %(number)s", values);
    open.title = row.querySelector("textarea").value;
    open.ariaExpanded = row.matches(".open");
    row.querySelector("textarea").ariaLabel = isVideoRow ? gettext("Description of the video") : gettext("Description of picture %(number)s", values);
    row.querySelector("progress").ariaLabel = isVideoRow ? gettext("Upload of the video") : gettext("Upload of picture %(number)s", values);
    up.ariaLabel = gettext("Move picture %(number)s earlier", values);
    down.ariaLabel = gettext("Move picture %(number)s later", values);
    remove.title = remove.ariaLabel = isVideoRow ? gettext("Remove the video") : gettext("Remove picture %(number)s", values);
    row.querySelector("b").textContent = rows.length > 1 ? gettext("%(number)s of %(total)s", values) : "";
    // `disabled` would lose the focus.
    up.ariaDisabled = index === 0;
    down.ariaDisabled = index === rows.length - 1;
    up.hidden = down.hidden = rows.length === 1;
  });
}

// The neighbour moves, so the pressed button keeps the focus.
function runAction(form, row, action) {
  const upload = uploads.get(row.dataset.key);
  const [before, after] = [row.previousElementSibling, row.nextElementSibling];
  if (action === "open" || action === "close") {
    const opens = !row.matches(".open");
    for (const other of rowsOf(form)) other.classList.toggle("open", opens && other === row);
    row.querySelector(opens ? "textarea" : ".thumb").focus();
    return labelRows(form);
  }
  if (action === "up" && before) row.after(before);
  if (action === "down" && after) row.before(after);
  if (action === "retry") upload.send();
  if (action === "remove") upload.remove();
  if (action === "retry" || action === "remove") form.querySelector(".attach").focus();
  labelRows(form);
  form.dispatchEvent(new Event("input"));
}

// Replaces the fallback file fields. The form fires "uploads" when an upload changes.
export function startAttaching(form) {
  const [fallback, attachButton] = [form.querySelector("details.files"), form.querySelector(".attach")];
  const fileInput = Object.assign(document.createElement("input"), { type: "file", multiple: true, hidden: true });
  fileInput.accept = listOf(form).dataset.accept;
  fallback.replaceWith(fileInput);
  form.removeAttribute("enctype");
  // Ten descriptions can exceed the size of a plain form, so a form with attachments is sent like an upload.
  form.addEventListener("htmx:confirm", () => (form.enctype = rowsOf(form).length ? "multipart/form-data" : "application/x-www-form-urlencoded"));
  attachButton.hidden = false;
  for (const row of form.querySelectorAll("[data-posted]")) {
    const media = JSON.parse(row.dataset.posted);
    uploads.set(media.id, Object.assign(new Upload(), { state: "ready", note: "", media }));
  }
  restoreAttachments(form, listAttachments(form));

  attachButton.addEventListener("click", () => fileInput.click());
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
