// Served as /sw.js. It shows pushes, and keeps one page for the time without a connection. It stores nothing private.
const CACHE = "offline";
const OFFLINE = "/about/offline";

addEventListener("install", (event) => {
  const request = new Request(OFFLINE, { credentials: "omit" });
  event.waitUntil(caches.open(CACHE).then((cache) => cache.add(request)).then(() => skipWaiting()));
});

addEventListener("activate", (event) => {
  // With the preload, a page's request does not wait until this worker has started.
  event.waitUntil(Promise.all([registration.navigationPreload?.enable(), clients.claim()]));
});

addEventListener("fetch", (event) => {
  if (event.request.mode === "navigate" && event.request.method === "GET") event.respondWith(load(event));
});

async function load({ request, preloadResponse }) {
  try {
    return (await preloadResponse) ?? (await fetch(request));
  } catch {
    return (await caches.match(OFFLINE)) ?? Response.error();
  }
}

// Every push shows a notification, even an unreadable one: Safari ends a subscription after silent ones.
let showing = Promise.resolve(); // one push at a time, so each finds the notification of the one before
addEventListener("push", (event) => {
  const push = read(event.data);
  showing = showing.catch(() => {}).then(() => notify(push));
  event.waitUntil(showing);
});

// The pushes of a chat or a sender have one tag, so each replaces the one before. Only a chat's new message rings again.
async function notify({ id, tag = id, title = "You have a new notification", body, icon, url = "/notifications" }) {
  const [shown] = tag ? await registration.getNotifications({ tag }).catch(() => []) : [];
  // Pushes arrive in any order, and some arrive twice.
  if (shown?.data.id && BigInt(shown.data.id) > BigInt(id)) {
    return registration.showNotification(shown.title, { body: shown.body, icon: shown.icon, tag, data: shown.data });
  }
  const renotify = Boolean(tag?.startsWith("chat-")) && shown?.data.id !== id;
  return registration.showNotification(title, { body, icon, tag, renotify, data: { id, url } });
}

function read(data) {
  try {
    return data.json() ?? {};
  } catch {
    return {};
  }
}

addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(show(new URL(event.notification.data.url, location.origin).href));
});

// An open window is reused. The composer's autosave keeps what was typed there.
async function show(url) {
  const windows = await clients.matchAll({ type: "window" });
  const open = windows.find((one) => one.url === url) ?? windows[0];
  if (!open) return clients.openWindow(url);
  const results = await Promise.allSettled([open.focus(), open.navigate(url)]);
  if (results[1].status === "rejected") await clients.openWindow(url);
}
