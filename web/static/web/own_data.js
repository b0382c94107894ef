// Uploads an import file and shows a progress bar. If the server rejects the file, it remains selected in the form.
import { gettext } from "./i18n.js";
import { addFullStop, readReason } from "./reasons.js";
import { pageHeaders } from "./requests.js";
import { toast } from "./toast.js";

const form = document.forms.import;
const { file, send, cancel } = form.elements;
const bar = form.querySelector("progress");
const REASONS_BY_STATUS = { 0: gettext("You seem to be offline."), 401: gettext("Your session has ended. Log in again.") };

// `textOf` takes the id of an error line and returns its text.
function showErrors(textOf) {
  for (const line of form.querySelectorAll(".error")) line.textContent = textOf(line.id) || "";
  const field = form.querySelector(".error:not(:empty)")?.parentElement.querySelector("select, #file");
  field?.closest("details")?.setAttribute("open", "");
  field?.focus();
}

function setBusy(isBusy) {
  send.disabled = isBusy;
  bar.hidden = cancel.hidden = !isBusy;
  window.onbeforeunload = isBusy ? (event) => event.preventDefault() : null;
}

function showJob() {
  scrollTo(0, 0); // otherwise the browser may keep the scroll position
  location.replace("/settings/data");
}

function finish({ target: xhr }) {
  setBusy(false);
  if (xhr.status === 204) return showJob();
  if (xhr.status === 422 && xhr.response?.forms.import) return showErrors((id) => xhr.response.getElementById(id).textContent);
  const reason = REASONS_BY_STATUS[xhr.status] || readReason(xhr, gettext("The upload failed."));
  showErrors((id) => id === "import-error" && addFullStop(reason));
}

const nameLabel = document.getElementById("file-name");
const placeholder = nameLabel.textContent;
const showName = () => (nameLabel.textContent = file.files[0]?.name ?? placeholder);
file.addEventListener("change", showName);
showName();

form.addEventListener("submit", (event) => {
  event.preventDefault();
  const isTooLarge = file.files[0].size > form.dataset.most;
  showErrors((id) => id === "file-error" && isTooLarge && gettext("The file is too large."));
  if (isTooLarge) return;

  const xhr = new XMLHttpRequest(); // `fetch` cannot report upload progress
  xhr.open("POST", form.action);
  xhr.responseType = "document";
  for (const header of Object.entries(pageHeaders)) xhr.setRequestHeader(...header);
  xhr.upload.onprogress = ({ loaded, total }) => (bar.value = loaded / total);
  xhr.onload = xhr.onerror = finish;
  xhr.onabort = () => setBusy(false);
  cancel.onclick = () => xhr.abort();
  xhr.send(new FormData(form));
  setBusy(true);
});

// Shows a toast when a job ends, so that screen readers announce the result.
document.addEventListener("htmx:load", ({ target }) => {
  const result = target.matches(".job") && target.querySelector("[data-result]");
  if (result) toast(result.textContent, { role: result.matches(".error") ? "alert" : "status" });
});
