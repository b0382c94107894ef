// Forms are sent without a new entry in the history, so Back shows none that was refused or is done.
// A form in the dialog changes the page below it.
import { closeDialog } from "./dialog.js";
import { toast } from "./toast.js";
import { handlers } from "./updates.js";

const SAVED = 204;
const SIGNED_OUT = 401;
const REFUSED = 422;

const nounOf = (id) => (document.querySelector(`[data-id="${id}"]:is(.bubble, [data-message])`) ? "message" : "tweet");

// By the last part of the form's address. `id` is of the tweet or the person; `sent` has the fields.
const DONE = {
  edit(id) {
    toast(`Your ${nounOf(id)} is saved`);
    handlers.tweet_edited({ id });
  },
  delete(id) {
    toast(`Your ${nounOf(id)} is deleted`);
    handlers.tweet_deleted({ id });
  },
  folder(_, sent) {
    const folder = sent.has("none") ? "" : sent.get("folder").trim();
    if (!folder) return toast("The bookmark is in no folder");
    toast(`Moved to ${folder}`, { link: `/bookmarks?${new URLSearchParams({ folder })}`, label: "View" });
  },
  mute(id) {
    handlers.muted({ user_id: id });
    toast("Muted", { link: "/mutes", label: "Muted accounts" });
  },
  block(id) {
    handlers.hidden({ user_id: id });
    toast("Blocked", { link: "/blocks", label: "Blocked accounts" });
  },
};

async function finish(form, { xhr, requestConfig }) {
  if (!form.closest("dialog")) return location.replace(xhr.getResponseHeader("X-Location"));
  await closeDialog();
  const [, subject, action] = form.getAttribute("action").match(/(.*)\/(\w+)$/);
  const isTheirProfile = subject === location.pathname && document.querySelector(".profile");
  if (isTheirProfile) location.reload(); // its buttons change, too
  else DONE[action](form.dataset.about, requestConfig.formData);
}

// The server keeps the text, and the form's own page shows it after the log-in.
async function logIn(form) {
  await closeDialog();
  location.assign(`/login?next=${encodeURIComponent(form.getAttribute("action"))}`);
}

export function startForms() {
  document.addEventListener("htmx:beforeSwap", ({ target, detail }) => {
    if (!target.matches("form.form")) return;
    const { status } = detail.xhr;
    if (status === REFUSED || status === SIGNED_OUT) detail.isError = false; // no toast
    if (status === REFUSED) detail.shouldSwap = true;
    else if (status === SIGNED_OUT) logIn(target);
    else if (status === SAVED) finish(target, detail);
  });
  document.addEventListener("htmx:load", ({ target }) => {
    if (!target.matches?.("form.form")) return;
    (target.querySelector("[aria-invalid]") || target.querySelector("[type=password], textarea"))?.focus();
  });
}
