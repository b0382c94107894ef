// The composer's menu of audiences. Its buttons stand for the options of the form's select. app.js closes it.
import { gettext } from "./i18n.js";

// A text for a group that is no longer offered must not get the default audience. The server refuses this value.
export function askForAudience(form) {
  const label = gettext("Choose who can see it");
  form.elements.visibility.add(new Option(label, "choose", false, true));
  form.querySelector(".audiences b").textContent = label;
}

export function showAudience(form) {
  form.querySelectorAll(".audiences button").forEach((button, index) => {
    const isChosen = index === form.elements.visibility.selectedIndex;
    button.ariaPressed = isChosen;
    if (isChosen) form.querySelector(".audiences b").innerHTML = button.firstElementChild.innerHTML;
  });
}

export function startAudience(form) {
  const [select, menu] = [form.elements.visibility, form.querySelector(".audiences")];
  select.parentElement.hidden = true;
  menu.hidden = false;
  menu.addEventListener("toggle", () => menu.open && menu.lastElementChild.scrollIntoView({ block: "nearest" }));
  menu.querySelectorAll("button").forEach((button, index) => button.addEventListener("click", () => {
    select.selectedIndex = index;
    for (const name of ["input", "change"]) select.dispatchEvent(new Event(name, { bubbles: true }));
  }));
}
