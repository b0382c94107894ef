// Shows a form in the dialog, updates the page after it has succeeded, and asks before typed text is discarded.
import { closeDialog, guardDialog, isGuarded, mayClose } from "./dialog.js";
import { gettext, pgettext } from "./i18n.js";
import { toast } from "./toast.js";
import { handlers } from "./updates.js";

const dialog = document.getElementById("dialog");

const isMessage = (id) => document.querySelector(`[data-id="${id}"]:is(.bubble, [data-message])`);

// Each key is the last segment of a form's URL. `id` identifies the tweet or the user.
const SUCCESS_HANDLERS = {
  edit(id) {
    toast(isMessage(id) ? gettext("Your message is saved") : gettext("Your post is saved"));
    handlers.tweet_edited({ id });
  },
  delete(id) {
    toast(isMessage(id) ? gettext("Your message is deleted") : gettext("Your post is deleted"));
    // The focus has returned to a menu that is about to go. A post leaves a note, but a message leaves nothing.
    const card = document.getElementById(`t${id}`);
    const successor = card?.matches(".bubble") ? (card.nextElementSibling ?? card.previousElementSibling) : card;
    handlers.tweet_deleted({ id });
    (successor ?? document.getElementById("main")).focus({ preventScroll: true });
  },
  policy(id) {
    toast(gettext("Your choice is saved"));
    handlers.tweet_edited({ id });
  },
  detach(id) {
    toast(gettext("Your post is removed from the quote"));
    handlers.tweet_edited({ id });
  },
  folder(_, fields) {
    const folder = fields.has("none") ? "" : fields.get("folder").trim();
    if (!folder) return toast(gettext("The bookmark is in no folder"));
    toast(gettext("Moved to %(folder)s", { folder }), { link: `/bookmarks?${new URLSearchParams({ folder })}`, label: gettext("View") });
  },
  mute(id) {
    handlers.muted({ user_id: id });
    toast(pgettext("confirmation", "Muted"), { link: "/mutes", label: gettext("Muted accounts") });
  },
  block(id) {
    handlers.hidden({ user_id: id });
    toast(pgettext("confirmation", "Blocked"), { link: "/blocks", label: gettext("Blocked accounts") });
  },
};

// The early field stays until the form's field has the focus, so that the keyboard stays open.
export function fill(html, earlyField) {
  for (const child of [...dialog.children]) if (child !== earlyField) child.remove();
  dialog.insertAdjacentHTML("afterbegin", html);
  dialog.removeAttribute("aria-busy");
  window.htmx.process(dialog);
  window.htmx.trigger(dialog, "htmx:load");
  const firstField = dialog.querySelector("textarea, .field input, [data-cancel]");
  firstField?.focus();
  if (earlyField) earlyField.remove();
  if (!firstField?.matches("textarea")) return;
  firstField.setRangeText(earlyField.value ?? "", firstField.textLength, firstField.textLength, "end");
  if (earlyField.value) firstField.dispatchEvent(new Event("input", { bubbles: true }));
}

export async function finishInDialog(form, fields) {
  await closeDialog();
  const [, subjectPath, action] = form.getAttribute("action").match(/(.*)\/(\w+)$/);
  const isOnSubjectProfile = subjectPath === location.pathname && document.querySelector(".profile");
  if (isOnSubjectProfile) location.reload(); // the profile's buttons change, too
  else SUCCESS_HANDLERS[action](form.dataset.about, fields);
}

// The composer needs no confirmation, because it has an autosave. A change of attachments fires the event on the form.
dialog.addEventListener("input", ({ target }) => {
  if (target.matches("form.form, .edited-media *, .form :is(textarea, input:not([type=radio], [type=checkbox]))")) guardDialog();
}, true);
window.addEventListener("beforeunload", (event) => isGuarded && event.preventDefault());
// A page can't prevent a second "cancel" in a row, but it can prevent the Escape keydown.
for (const name of ["keydown", "cancel"]) {
  dialog.addEventListener(name, (event) => {
    if (!isGuarded || event.defaultPrevented || event.isComposing || (name === "keydown" && event.key !== "Escape")) return;
    event.preventDefault();
    if (mayClose()) closeDialog();
  });
}
