// Two people use the site through the library megalodon. Usage: node megalodon.cjs URL

const assert = require("node:assert/strict");
const { on } = require("node:events");
const { default: connect, detector } = require("megalodon");

const site = process.argv[2];
const SCOPES = ["read", "write", "follow"];

async function join(kind, username) {
  const app = await connect(kind, site).createApp("Script", { scopes: SCOPES });
  // The library has no call for an app's own token.
  const body = new URLSearchParams({
    grant_type: "client_credentials",
    client_id: app.client_id,
    client_secret: app.client_secret,
    scope: SCOPES.join(" "),
  });
  const own = await (await fetch(`${site}/oauth/token`, { method: "POST", body })).json();
  const { data: token } = await connect(kind, site, own.access_token).registerAccount(
    username,
    `${username}@example.com`,
    "correct horse",
    true,
    "en",
  );
  const client = connect(kind, site, token.access_token);
  return [client, (await client.verifyAccountCredentials()).data];
}

// It listens without a gap, because the events of one packet come in the same tick.
async function next(stream, event, matches = () => true) {
  try {
    for await (const [value] of on(stream, event, { signal: AbortSignal.timeout(30_000) })) {
      if (matches(value)) return value;
    }
  } catch (error) {
    throw new Error(`no "${event}" that matches ${matches}: ${error.message}`);
  }
}

// Nothing confirms a subscription, so this posts until the stream shows a status.
async function waitUntilOpen(stream, client) {
  const shown = next(stream, "update");
  const timer = setInterval(() => client.postStatus("Ready? #snow"), 300);
  await shown.finally(() => clearInterval(timer));
}

async function main() {
  const kind = await detector(site);
  assert.equal(kind, "mastodon");
  assert.match((await connect(kind, site).getInstance()).data.version, /^4\.5\.0 \(compatible; /);

  const [alice, author] = await join(kind, "alice");
  const [bob, reader] = await join(kind, "bob");
  assert.equal((await bob.followAccount(author.id)).data.following, true);

  const [home, tag, own] = [
    await bob.userStreaming(),
    await bob.tagStreaming("snow"),
    await alice.userStreaming(),
  ];
  await Promise.all([home, tag, own].map((stream) => waitUntilOpen(stream, alice)));

  const isFirst = (status) => status.content.includes("first");
  const arrived = [home, tag].map((stream) => next(stream, "update", isFirst));
  const { data: status } = await alice.postStatus("The first <b>flake</b> #snow");
  for (const streamed of await Promise.all(arrived)) {
    assert.equal(streamed.id, status.id);
    assert.match(streamed.content, /&lt;b&gt;flake/);
  }
  assert.ok((await bob.getHomeTimeline()).data.some(isFirst));

  const liked = next(own, "notification", ({ type }) => type === "favourite");
  assert.equal((await bob.favouriteStatus(status.id)).data.favourited, true);
  assert.equal((await liked).account.id, reader.id);
  assert.equal((await bob.reblogStatus(status.id)).data.reblog.id, status.id);

  const { data: reply } = await bob.postStatus("@alice And ice.", { in_reply_to_id: status.id });
  const { descendants } = (await alice.getStatusContext(status.id)).data;
  assert.deepEqual(descendants.map(({ id }) => id), [reply.id]);

  const { data: message } = await bob.postStatus("@alice Tea?", { visibility: "direct" });
  assert.equal((await alice.getStatus(message.id)).data.visibility, "direct");
  await assert.rejects(connect(kind, site).getStatus(message.id), /404/);

  const edited = next(home, "status_update", ({ id }) => id === status.id);
  await alice.editStatus(status.id, { status: "The second flake #snow" });
  assert.match((await edited).content, /second/);

  const deleted = next(home, "delete", (id) => String(id) === status.id);
  await alice.deleteStatus(status.id);
  await deleted;

  console.log("signed up, followed, posted, streamed, liked, boosted, replied, edited and deleted");
}

main().then(
  () => process.exit(0),
  (error) => {
    console.error(error.stack, error.response?.data ?? "");
    process.exit(1);
  },
);
