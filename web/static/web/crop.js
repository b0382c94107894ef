// Lets the user crop an avatar or a banner. The Save button uploads the file before it sends the form.
import { gettext } from "./i18n.js";
import { decode } from "./local_previews.js";
import { addFullStop } from "./reasons.js";
import { showProgress, findSizeProblem, Upload } from "./uploads.js";

const DECODED_WIDTH = 2000;
const STEP_FRACTION = 0.05; // an arrow key moves the image by this fraction of the frame
const MOVES_BY_KEY = {
  ArrowLeft: [-STEP_FRACTION, 0],
  ArrowRight: [STEP_FRACTION, 0],
  ArrowUp: [0, -STEP_FRACTION],
  ArrowDown: [0, STEP_FRACTION],
};
const ZOOMS_BY_KEY = { "+": 0.25, "=": 0.25, "-": -0.25 };

const clamp = (value, margin) => Math.min(Math.max(value, margin), 1 - margin);

// Sizes and positions are fractions of the upright image, as the server expects them.
function startCrop(field, bitmap) {
  const [canvas, zoom] = [field.querySelector("canvas"), field.querySelector("[type=range]")];
  const relativeAspect = canvas.width / canvas.height / (bitmap.width / bitmap.height);
  const centre = { x: 0.5, y: 0.5 };
  function move(right = 0, down = 0) {
    const [width, height] = [Math.min(1, relativeAspect) / zoom.value, Math.min(1, 1 / relativeAspect) / zoom.value];
    centre.x = clamp(centre.x - right * width, width / 2);
    centre.y = clamp(centre.y - down * height, height / 2);
    const crop = [centre.x - width / 2, centre.y - height / 2, width, height];
    field.dataset.crop = crop.map((fraction) => Math.floor(fraction * 1e5) / 1e5); // rounding up could exceed the image
    const pixels = crop.map((fraction, index) => fraction * (index % 2 ? bitmap.height : bitmap.width));
    const context = canvas.getContext("2d");
    context.globalCompositeOperation = "copy";
    context.imageSmoothingQuality = "high";
    context.drawImage(bitmap, ...pixels, 0, 0, canvas.width, canvas.height);
  }

  // The handlers are set as properties, so they replace the previous file's handlers.
  let lastEvent;
  canvas.onpointerdown = (event) => {
    lastEvent = event;
    canvas.setPointerCapture(event.pointerId);
  };
  canvas.onpointermove = (event) => {
    if (event.pointerId !== lastEvent?.pointerId || !canvas.hasPointerCapture(event.pointerId)) return;
    move((event.x - lastEvent.x) / canvas.clientWidth, (event.y - lastEvent.y) / canvas.clientHeight);
    lastEvent = event;
  };
  canvas.onkeydown = (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !(MOVES_BY_KEY[event.key] || ZOOMS_BY_KEY[event.key])) return;
    event.preventDefault();
    zoom.valueAsNumber += ZOOMS_BY_KEY[event.key] ?? 0;
    move(...(MOVES_BY_KEY[event.key] ?? []));
  };
  zoom.oninput = () => move();
  zoom.value = 1;
  move();
}

async function previewFile(field) {
  const fileInput = field.querySelector("[type=file]");
  const [file] = fileInput.files;
  fileInput.removeAttribute("name"); // the form submits the upload's id instead of the file
  delete field.dataset.crop;
  const problem = file && findSizeProblem(file, field.dataset.maxImageBytes);
  const bitmap = file && !problem && (await decode(file, DECODED_WIDTH));
  if (file !== fileInput.files[0]) return;
  field.querySelector(".crop").hidden = !bitmap;
  field.querySelector(".current").hidden = Boolean(bitmap);
  if (bitmap) startCrop(field, bitmap);
  if (problem) fileInput.value = "";
  const note = file && !bitmap ? gettext("Your browser can't show this file. Its middle will be used.") : "";
  showProgress(field, problem ? { state: "failed", note: addFullStop(problem) } : { note });
}

// Resolves to whether the field's file is ready.
async function uploadFile(field) {
  const { purpose, crop = "" } = field.dataset;
  const upload = new Upload();
  upload.addEventListener("change", () => showProgress(field, upload));
  await upload.send({ purpose, crop, file: field.querySelector("[type=file]").files[0] });
  if (upload.state === "ready") field.querySelector("[type=hidden]").value = upload.media.id;
  else field.querySelector("[type=file]").focus();
  return upload.state === "ready";
}

export function changeProfileImage(target) {
  const field = target.closest("[data-purpose]");
  const removeCheckbox = field.querySelector("[type=checkbox]");
  if (target.type === "range") return;
  if (target === removeCheckbox) field.querySelector("[type=file]").value = "";
  else if (removeCheckbox) removeCheckbox.checked = false;
  previewFile(field);
}

document.addEventListener("htmx:confirm", async (event) => {
  const form = event.target;
  const fields = [...form.querySelectorAll("[data-purpose]")].filter((field) => field.querySelector("[type=file]").value);
  if (!fields.length) return;
  event.preventDefault();
  const saveButton = form.querySelector("button:not([type])");
  const label = saveButton.textContent;
  Object.assign(saveButton, { disabled: true, textContent: gettext("Uploading…") });
  const areReady = await Promise.all(fields.map(uploadFile));
  Object.assign(saveButton, { disabled: false, textContent: label });
  if (areReady.every(Boolean)) event.detail.issueRequest(true);
});
