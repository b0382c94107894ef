// Asks the browser for a passkey, and sends its response in the form's field `passkey`.
import { gettext } from "./i18n.js";
import { readReason } from "./reasons.js";
import { request } from "./requests.js";

const OPTIONS_URLS = { use: "/login/passkey", add: "/settings/security/passkeys/options" };
const RESPONSE_FIELDS = ["clientDataJSON", "attestationObject", "authenticatorData", "signature"];
const RENEWAL_MS = 8 * 60_000; // a challenge lasts ten minutes
const MESSAGES = {
  InvalidStateError: gettext("This device already has a passkey for your account."),
  NotAllowedError: gettext("No passkey was used. Try again, or choose another way."),
};
const DEFAULT_MESSAGE = gettext("The passkey did not work. Try again.");

class Refusal extends Error {}

let controller; // a browser handles one request for a passkey at a time
let renewalTimer;

function decode(text) {
  return Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
}

function encode(buffer) {
  const text = btoa(String.fromCharCode(...new Uint8Array(buffer)));
  return text.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

// Older browsers and some password managers lack `toJSON`.
function serialize({ id, type, response }) {
  const fields = RESPONSE_FIELDS.filter((name) => response[name]).map((name) => [name, encode(response[name])]);
  return JSON.stringify({ id, rawId: id, type, response: Object.fromEntries(fields) });
}

// Returns null if the visitor must first repeat the log-in.
async function fetchOptions(form, action) {
  const body = action === "add" ? new URLSearchParams(new FormData(form)) : undefined;
  const response = await request(OPTIONS_URLS[action], { method: "POST", body });
  if (response.headers.has("X-Location") || response.status === 401) {
    location.assign(response.headers.get("X-Location") ?? location.href);
    return null;
  }
  if (!response.ok) throw new Refusal(readReason(response, DEFAULT_MESSAGE));
  const options = await response.json();
  options.challenge = decode(options.challenge);
  if (action === "add") {
    for (const entry of [options.user, ...options.excludeCredentials]) entry.id = decode(entry.id);
  }
  return options;
}

// A press fires the event "submit", which `form.submit()` does not. iOS 15 lacks `requestSubmit`.
function submit(form) {
  const button = form.appendChild(Object.assign(document.createElement("button"), { type: "submit", hidden: true }));
  button.click();
  button.remove();
}

async function requestPasskey(form, action, mediation) {
  clearTimeout(renewalTimer);
  controller?.abort();
  controller = new AbortController();
  const { signal } = controller;
  if (mediation) renewalTimer = setTimeout(offerAutofill, RENEWAL_MS);
  const publicKey = await fetchOptions(form, action);
  if (!publicKey || signal.aborted) return;
  const credential = await navigator.credentials[action === "add" ? "create" : "get"]({ publicKey, mediation, signal });
  clearTimeout(renewalTimer);
  // The passkey replaces the required password and code, but only for this one request.
  form.elements.passkey.value = serialize(credential);
  form.noValidate = true;
  submit(form);
  form.noValidate = false;
  form.elements.passkey.value = "";
}

async function press(button) {
  const { form } = button;
  if (form.elements.new_password?.reportValidity() === false) return;
  const note = form.querySelector("[data-passkey-error]");
  note.hidden = true;
  try {
    await requestPasskey(form, button.dataset.passkey);
  } catch (error) {
    if (error.name === "AbortError") return;
    note.textContent = error instanceof Refusal ? error.message : (MESSAGES[error.name] ?? DEFAULT_MESSAGE);
    note.hidden = false;
    offerAutofill();
  }
}

// Lists the passkeys among the browser's suggestions for the username. Without it, the button still works.
async function offerAutofill() {
  const input = document.querySelector('[autocomplete~="webauthn"]');
  if (!input || !(await PublicKeyCredential.isConditionalMediationAvailable?.())) return;
  await requestPasskey(input.form, "use", "conditional").catch(() => {});
}

function revealButton() {
  const button = document.querySelector("[data-passkey][hidden]");
  if (!button) return;
  const { form } = button;
  button.hidden = false;
  button.addEventListener("click", () => press(button));
  form.querySelector("[data-without-passkeys]")?.remove();
  form.addEventListener("submit", (event) => {
    if (button.dataset.passkey !== "add" || form.elements.passkey.value) return;
    event.preventDefault(); // Enter was pressed in the name's field
    press(button);
  });
  // After a refusal, a password manager that responds by itself would send the same passkey forever.
  if (form.querySelector("[data-passkey-error]").hidden) offerAutofill();
}

if (window.PublicKeyCredential) {
  revealButton();
  document.addEventListener("htmx:load", revealButton); // a refused form is replaced
}
