// The profile's picture and banner: people choose a part of a file, and Save uploads it before the form.
import { decode, showProgress, tooLarge, Upload } from "./uploads.js";

const DECODED_WIDTH = 2000;
const STEP = 0.05; // of the frame, for each press of an arrow key
const ARROWS = { ArrowLeft: [-STEP, 0], ArrowRight: [STEP, 0], ArrowUp: [0, -STEP], ArrowDown: [0, STEP] };
const ZOOMS = { "+": 0.25, "=": 0.25, "-": -0.25 };

const clamp = (value, margin) => Math.min(Math.max(value, margin), 1 - margin);

// Sizes and places are fractions of the upright image, as the server takes them.
function startCrop(field, bitmap) {
  const [canvas, zoom] = [field.querySelector("canvas"), field.querySelector("[type=range]")];
  const shape = canvas.width / canvas.height / (bitmap.width / bitmap.height);
  const centre = { x: 0.5, y: 0.5 };
  function move(right = 0, down = 0) {
    const [width, height] = [Math.min(1, shape) / zoom.value, Math.min(1, 1 / shape) / zoom.value];
    centre.x = clamp(centre.x - right * width, width / 2);
    centre.y = clamp(centre.y - down * height, height / 2);
    const crop = [centre.x - width / 2, centre.y - height / 2, width, height];
    field.dataset.crop = crop.map((part) => Math.floor(part * 1e5) / 1e5); // rounding up could leave the image
    const pixels = crop.map((part, place) => part * (place % 2 ? bitmap.height : bitmap.width));
    const pen = canvas.getContext("2d");
    pen.globalCompositeOperation = "copy";
    pen.imageSmoothingQuality = "high";
    pen.drawImage(bitmap, ...pixels, 0, 0, canvas.width, canvas.height);
  }

  // As properties, the handlers replace those of the file before.
  let last;
  canvas.onpointerdown = (event) => {
    last = event;
    canvas.setPointerCapture(event.pointerId);
  };
  canvas.onpointermove = (event) => {
    if (event.pointerId !== last?.pointerId || !canvas.hasPointerCapture(event.pointerId)) return;
    move((event.x - last.x) / canvas.clientWidth, (event.y - last.y) / canvas.clientHeight);
    last = event;
  };
  canvas.onkeydown = (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !(ARROWS[event.key] || ZOOMS[event.key])) return;
    event.preventDefault();
    zoom.valueAsNumber += ZOOMS[event.key] ?? 0;
    move(...(ARROWS[event.key] ?? []));
  };
  zoom.oninput = () => move();
  zoom.value = 1;
  move();
}

async function choose(field) {
  const chooser = field.querySelector("[type=file]");
  const [file] = chooser.files;
  chooser.removeAttribute("name"); // the form sends the upload's id
  delete field.dataset.crop;
  const problem = file && tooLarge(file, field.dataset.imageBytes);
  const bitmap = file && !problem && (await decode(file, DECODED_WIDTH));
  if (file !== chooser.files[0]) return;
  field.querySelector(".crop").hidden = !bitmap;
  field.querySelector(".current").hidden = Boolean(bitmap);
  if (bitmap) startCrop(field, bitmap);
  if (problem) chooser.value = "";
  const note = file && !bitmap ? "Your browser can't show this file. Its middle will be used." : "";
  showProgress(field, problem ? { state: "failed", note: `${problem}.` } : { note });
}

// Resolves to whether the field's file is ready.
async function send(field) {
  const { purpose, crop = "" } = field.dataset;
  const upload = new Upload();
  upload.addEventListener("change", () => showProgress(field, upload));
  await upload.send({ purpose, crop, file: field.querySelector("[type=file]").files[0] });
  if (upload.state === "ready") field.querySelector("[type=hidden]").value = upload.media.id;
  else field.querySelector("[type=file]").focus();
  return upload.state === "ready";
}

export function changePicture(target) {
  const field = target.closest("[data-purpose]");
  const removal = field.querySelector("[type=checkbox]");
  if (target.type === "range") return;
  if (target === removal) field.querySelector("[type=file]").value = "";
  else if (removal) removal.checked = false;
  choose(field);
}

document.addEventListener("htmx:confirm", async (event) => {
  const form = event.target;
  const fields = [...form.querySelectorAll("[data-purpose]")].filter((field) => field.querySelector("[type=file]").value);
  if (!fields.length) return;
  event.preventDefault();
  const save = form.querySelector("button:not([type])");
  Object.assign(save, { disabled: true, textContent: "Uploading…" });
  const areReady = await Promise.all(fields.map(send));
  Object.assign(save, { disabled: false, textContent: "Save" });
  if (areReady.every(Boolean)) event.detail.issueRequest(true);
});
