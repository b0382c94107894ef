// This browser's push subscription. Pages load the module only where push is on, or in an installed app.
const STORED = "push"; // in localStorage: the visitor, the site's key and the choices
const RENEWED = "pushRenewedAt"; // in sessionStorage
const DAY = 24 * 3600 * 1000;

export const hasPush = "serviceWorker" in navigator && "PushManager" in window && "Notification" in window;

export async function startWorker() {
  await navigator.serviceWorker.register("/sw.js");
  return navigator.serviceWorker.ready;
}

// Returns the fields that the server needs.
export async function subscribe(key) {
  const { pushManager } = await startWorker();
  const applicationServerKey = Uint8Array.from(atob(key.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  const old = await pushManager.getSubscription();
  const oldKey = new Uint8Array(old?.options.applicationServerKey ?? []);
  if (old && oldKey.join() !== applicationServerKey.join()) await old.unsubscribe();
  const { endpoint, keys } = (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey })).toJSON();
  return { endpoint, p256dh: keys.p256dh, auth: keys.auth };
}

export function remember(key, choices) {
  localStorage.setItem(STORED, JSON.stringify({ visitor: document.body.dataset.visitor, key, choices }));
}

// The notifications that are still shown go, too, because somebody else may use this browser next.
export async function forget() {
  localStorage.removeItem(STORED);
  const registration = await navigator.serviceWorker?.getRegistration();
  await (await registration?.pushManager?.getSubscription())?.unsubscribe();
  for (const shown of (await registration?.getNotifications?.()) ?? []) shown.close();
}

// Closes the shown notifications that lead to this path.
export async function closeShown(path) {
  const registration = await navigator.serviceWorker?.getRegistration();
  for (const shown of (await registration?.getNotifications?.()) ?? []) if (shown.data?.url === path) shown.close();
}

// The browser or the server may have lost the subscription, and the server ends one that is not renewed.
export async function keepAlive() {
  const stored = JSON.parse(localStorage.getItem(STORED));
  const { visitor } = document.body.dataset;
  if (!stored) return startWorker();
  if (!visitor) return;
  if (stored.visitor !== visitor || Notification.permission !== "granted") return forget();
  if (Date.now() - Number(sessionStorage.getItem(RENEWED)) < DAY) return;

  const body = new URLSearchParams(await subscribe(stored.key));
  for (const choice of stored.choices) body.append("choice", choice);
  const headers = { "HX-Request": "true", ...JSON.parse(document.body.getAttribute("hx-headers")) };
  const response = await fetch("/settings/notifications/renew", { method: "POST", headers, body });
  if (response.status < 500) sessionStorage.setItem(RENEWED, String(Date.now()));
}
