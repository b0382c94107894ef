// This worker is served as /sw.js. It shows push notifications and caches the offline page.
// It stores nothing private. views/site/installing.py appends `FALLBACK_TITLE` in the page's language.
const CACHE_NAME = "offline";
const OFFLINE_URL = "/about/offline";

addEventListener("install", (event) => {
  // The request has the cookie of the chosen language. The page shows nothing of the visitor.
  event.waitUntil(caches.open(CACHE_NAME).then((cache) => cache.add(OFFLINE_URL)).then(() => skipWaiting()));
});

addEventListener("activate", (event) => {
  // If a navigation preload fails, Firefox shows its own error page. A stored registration may have it on.
  event.waitUntil(Promise.all([registration.navigationPreload?.disable(), clients.claim()]));
});

addEventListener("fetch", (event) => {
  if (event.request.mode === "navigate" && event.request.method === "GET") event.respondWith(loadPage(event.request));
});

async function loadPage(request) {
  try {
    return await fetch(request);
  } catch {
    return (await caches.match(OFFLINE_URL, { ignoreVary: true })) ?? Response.error();
  }
}

// Even an unreadable push shows a notification, because Safari ends a subscription after silent pushes.
let pushQueue = Promise.resolve(); // one push at a time, so each finds the previous notification
addEventListener("push", (event) => {
  const push = parsePush(event.data);
  pushQueue = pushQueue.catch(() => {}).then(() => notify(push));
  event.waitUntil(pushQueue);
});

// The pushes of a chat or a sender share a tag, so they replace each other. Only a new message in a chat alerts the
// user again.
async function notify({ id, tag = id, title = FALLBACK_TITLE, body, icon, url = "/notifications" }) {
  const [previous] = tag ? await registration.getNotifications({ tag }).catch(() => []) : [];
  // Pushes arrive in any order, and some arrive twice.
  if (previous?.data.id && BigInt(previous.data.id) > BigInt(id)) {
    return registration.showNotification(previous.title, { body: previous.body, icon: previous.icon, tag, data: previous.data });
  }
  const renotify = Boolean(tag?.startsWith("chat-")) && previous?.data.id !== id;
  return registration.showNotification(title, { body, icon, tag, renotify, data: { id, url } });
}

function parsePush(data) {
  try {
    return data.json() ?? {};
  } catch {
    return {};
  }
}

addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(openUrl(new URL(event.notification.data.url, location.origin).href));
});

// Reuses an open window. The composer's autosave keeps any text that was typed there.
async function openUrl(url) {
  const windows = await clients.matchAll({ type: "window" });
  const target = windows.find((client) => client.url === url) ?? windows[0];
  if (!target) return clients.openWindow(url);
  const results = await Promise.allSettled([target.focus(), target.navigate(url)]);
  if (results[1].status === "rejected") await clients.openWindow(url);
}
