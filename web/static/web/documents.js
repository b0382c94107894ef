// Hands a document to the share sheet, from which the installed iPhone app opens or saves it.
import { gettext } from "./i18n.js";
import { toast } from "./toast.js";

const waitingFiles = new WeakMap(); // by row; they have arrived, but need another tap

export async function shareDocument(row) {
  if (row.ariaBusy === "true") return;
  const line = row.querySelector(".context");
  const facts = line.textContent;
  try {
    if (!waitingFiles.has(row)) {
      row.ariaBusy = "true";
      line.textContent = gettext("Loading…");
      waitingFiles.set(row, await fetchFile(row).finally(() => (line.textContent = facts)));
    }
    await navigator.share({ files: [waitingFiles.get(row)] });
    forget(row);
  } catch ({ name }) {
    // Sharing is allowed only shortly after a tap, and the download may have taken longer.
    if (name === "NotAllowedError" && !row.querySelector(".button")) return offerButton(row);
    forget(row);
    if (name !== "AbortError") toast(gettext("That could not be loaded. Try again."), { role: "alert" });
  } finally {
    row.ariaBusy = "false";
  }
}

async function fetchFile(row) {
  const response = await fetch(row.href, { redirect: "error" }); // a redirect leads to the log-in page
  if (!response.ok) throw new Error(`no document: ${response.status}`);
  const blob = await response.blob();
  return new File([blob], row.dataset.name, { type: blob.type });
}

function offerButton(row) {
  row.append(Object.assign(document.createElement("span"), { className: "button", textContent: gettext("Open") }));
}

function forget(row) {
  waitingFiles.delete(row);
  row.querySelector(".button")?.remove();
}
