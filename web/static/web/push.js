// This browser's push subscription. Pages load the module only where push is on, or in an installed app.
// Stores who subscribed, the site's public VAPID key, and the notifications that they chose.
import { request } from "./requests.js";

const SETTINGS_KEY = "push"; // in localStorage
const RENEWED_AT_KEY = "pushRenewedAt"; // in sessionStorage
const DAY_MS = 24 * 3600 * 1000;

const visitorId = document.forms.act.elements.visitor?.value;

export const hasPush = "serviceWorker" in navigator && "PushManager" in window && "Notification" in window;

export async function startWorker() {
  await navigator.serviceWorker.register("/sw.js");
  return navigator.serviceWorker.ready;
}

// Subscribes to push, and returns the endpoint and keys that the server needs.
export async function subscribe(key) {
  const { pushManager } = await startWorker();
  const applicationServerKey = Uint8Array.from(atob(key.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  const oldSubscription = await pushManager.getSubscription();
  const oldKey = new Uint8Array(oldSubscription?.options.applicationServerKey ?? []);
  if (oldSubscription && oldKey.join() !== applicationServerKey.join()) await oldSubscription.unsubscribe();
  const { endpoint, keys } = (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey })).toJSON();
  return { endpoint, p256dh: keys.p256dh, auth: keys.auth };
}

export function saveSettings(key, choices) {
  localStorage.setItem(SETTINGS_KEY, JSON.stringify({ visitorId, key, choices }));
}

// Unsubscribes and closes the open notifications, because somebody else may use this browser next.
export async function forget() {
  localStorage.removeItem(SETTINGS_KEY);
  const registration = await navigator.serviceWorker?.getRegistration();
  await (await registration?.pushManager?.getSubscription())?.unsubscribe();
  for (const notification of (await registration?.getNotifications?.()) ?? []) notification.close();
}

// Closes the open notifications that lead to this path.
export async function closeNotificationsFor(path) {
  const registration = await navigator.serviceWorker?.getRegistration();
  for (const notification of (await registration?.getNotifications?.()) ?? []) if (notification.data?.url === path) notification.close();
}

// Renews the subscription once a day, because it would otherwise expire, and the browser or server may have lost it.
export async function keepAlive() {
  const settings = JSON.parse(localStorage.getItem(SETTINGS_KEY));
  if (!settings) return startWorker();
  if (!visitorId) return;
  if (settings.visitorId !== visitorId || Notification.permission !== "granted") return forget();
  if (Date.now() - Number(sessionStorage.getItem(RENEWED_AT_KEY)) < DAY_MS) return;

  const body = new URLSearchParams(await subscribe(settings.key));
  for (const choice of settings.choices) body.append("choice", choice);
  const response = await request("/settings/notifications/renew", { method: "POST", body });
  if (response.status < 500) sessionStorage.setItem(RENEWED_AT_KEY, String(Date.now()));
}
