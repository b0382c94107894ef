// The page on which a person turns this device's push notifications on and off.
import { forget, hasPush, saveSettings, subscribe } from "./push.js";

const form = document.getElementById("push");
const { key } = form.dataset;

function showProblem(problem) {
  for (const note of form.querySelectorAll("[data-problem]")) note.hidden = note.dataset.problem !== problem;
}

async function turnOn({ target: button }) {
  button.disabled = true;
  try {
    // Safari asks for permission only if this is the first thing that the click handler does.
    if ((await Notification.requestPermission()) !== "granted") return showProblem("denied");
    for (const [name, value] of Object.entries(await subscribe(key))) form.elements[name].value = value;
    form.submit();
  } catch (error) {
    console.warn("push is off:", error);
    showProblem("failed");
  } finally {
    button.disabled = false;
  }
}

if ("saved" in form.dataset) saveSettings(key, [...form.elements.choice].filter((checkbox) => checkbox.defaultChecked).map((checkbox) => checkbox.value));

// The browser unsubscribes first, so that no later page subscribes again.
form.elements.off?.addEventListener("click", () => forget().catch(console.warn));

if (!isSecureContext) showProblem("insecure");
else if (!hasPush) showProblem(navigator.standalone === false ? "install" : "unsupported"); // only iOS has `standalone`
else if (Notification.permission === "denied") showProblem("denied");

if (hasPush && form.elements.on) {
  form.elements.on.hidden = false;
  form.elements.on.addEventListener("click", turnOn);
}
