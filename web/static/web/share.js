// The device's native share sheet. Only browsers that have one load this module.
import { gettext } from "./i18n.js";
import { toast } from "./toast.js";

document.documentElement.classList.add("can-share");
document.addEventListener("click", ({ target }) => {
  const button = target.closest("[data-share]");
  if (!button) return;
  const menu = button.closest("details");
  menu.open = false;
  menu.querySelector("summary").focus();
  navigator.share({ url: new URL(button.dataset.share, location).href }).catch(({ name }) => {
    if (name !== "AbortError") toast(gettext("Sharing failed. Copy the link instead."), { role: "alert" });
  });
});
