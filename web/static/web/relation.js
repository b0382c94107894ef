import { gettext } from "./i18n.js";
import { toast } from "./toast.js";
import { showNumber } from "./updates.js";

// After a response has replaced a follow button, restores the focus and updates the follower count.
export function syncRelation(form) {
  form.tabIndex = -1; // its new button does something else, so a second Enter must not press it
  if (document.activeElement === document.body) form.focus({ preventScroll: true });
  const link = document.querySelector(`.profile a[href="${form.getAttribute("action")}ers"]`);
  if (link) showNumber(link, Number(form.dataset.followers), "follower");
  const { unfollowed } = form.dataset;
  if (unfollowed) toast(gettext("You unfollowed @%(name)s", { name: unfollowed }), { undo: () => form.querySelector("button").click() });
}
