// The composer's menu of audiences. Each button is an option of its select.
export function showAudience(form) {
  const [select, buttons] = [form.elements.visibility, form.querySelectorAll(".audiences button")];
  buttons.forEach((button, index) => (button.ariaPressed = index === select.selectedIndex));
  if (select) form.querySelector(".audiences b").innerHTML = (buttons[select.selectedIndex]?.firstElementChild ?? select.selectedOptions[0]).innerHTML;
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
