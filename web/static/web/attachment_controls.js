// Draws and labels the rows of attachments, opens their descriptions, and reorders them.
import { gettext } from "./i18n.js";
import { uploadOf } from "./uploads.js";

// Returns the labels of the thumbnail, the description, the progress bar and the button that removes it.
function labelsOf(row, values) {
  const name = row.querySelector(".file-name").textContent;
  if (name) return [name, name, gettext("Upload of %(name)s", { name }), gettext("Remove %(name)s", { name })];
  if (uploadOf(row).kind !== "image") {
    return [gettext("Describe the video"), gettext("Description of the video"), gettext("Upload of the video"), gettext("Remove the video")];
  }
  return [
    gettext("Describe picture %(number)s", values), gettext("Description of picture %(number)s", values),
    gettext("Upload of picture %(number)s", values), gettext("Remove picture %(number)s", values),
  ];
}

export function showLocalPreview(row) {
  const file = uploadOf(row).fields?.file;
  if (file?.type.startsWith("image/")) import("./local_previews.js").then(({ drawPreview }) => drawPreview(row.querySelector("canvas"), file), () => {});
}

export function labelRows(list) {
  const rows = [...list.children];
  rows.forEach((row, index) => {
    const values = { number: index + 1, total: rows.length };
    const [open, , up, down, , remove] = row.querySelectorAll("button");
    const [description, progress] = [row.querySelector("textarea"), row.querySelector("progress")];
    [open.ariaLabel, description.ariaLabel, progress.ariaLabel, remove.ariaLabel] = labelsOf(row, values);
    remove.title = remove.ariaLabel;
    const { state, media, name = "" } = uploadOf(row);
    open.dataset.label = state === "failed" ? name : { gif: "GIF", video: gettext("Video") }[media?.kind] || "";
    open.title = description.value;
    open.ariaExpanded = row.matches(".open");
    up.ariaLabel = gettext("Move picture %(number)s earlier", values);
    down.ariaLabel = gettext("Move picture %(number)s later", values);
    row.querySelector("b").textContent = rows.length > 1 ? gettext("%(number)s of %(total)s", values) : "";
    // `disabled` would lose the focus.
    up.ariaDisabled = index === 0;
    down.ariaDisabled = index === rows.length - 1;
    up.hidden = down.hidden = rows.length === 1;
  });
}

// The neighbour moves, so the pressed button keeps the focus.
export function runAction(form, row, action) {
  const [list, before, after] = [row.parentElement, row.previousElementSibling, row.nextElementSibling];
  if (action === "open" || action === "close") {
    const opens = !row.matches(".open");
    for (const other of list.children) other.classList.toggle("open", opens && other === row);
    row.querySelector(opens ? "textarea" : ".thumb").focus();
    return labelRows(list);
  }
  if (action === "up" && before) row.after(before);
  if (action === "down" && after) row.before(after);
  labelRows(list);
  form.dispatchEvent(new Event("input"));
}
