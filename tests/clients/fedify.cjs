// An ActivityPub server made of Fedify, which signs, verifies and parses without the site's code.
// It prints its URL, and then runs one command for each line of JSON on its standard input.
const { randomUUID } = require("node:crypto");
const dns = require("node:dns");
const { once } = require("node:events");
const { readFileSync } = require("node:fs");
const https = require("node:https");
const { isIP } = require("node:net");
const { createInterface } = require("node:readline");
const { buffer } = require("node:stream/consumers");

const [ip, certificateFile, keyFile, siteUrl] = process.argv.slice(2);
const traffic = { sent: [], served: [], forbidden: [] };

function forbid(target) {
  traffic.forbidden.push(target);
  throw new Error(`${target} is not the site`);
}

// Fedify may request only the site, and may look up no name.
for (const resolver of [dns, dns.promises]) {
  const { lookup } = resolver;
  resolver.lookup = (host, ...rest) => (isIP(host) ? lookup(host, ...rest) : forbid(host));
}
const plainFetch = fetch;
globalThis.fetch = async (...parameters) => {
  const request = new Request(...parameters);
  if (new URL(request.url).origin !== siteUrl) forbid(request.url);
  const response = await plainFetch(request);
  traffic.sent.push(describeExchange(request, response));
  return response;
};

const fedify = require("@fedify/fedify");
const vocab = require("@fedify/vocab");

const kv = new fedify.MemoryKvStore();
const federation = fedify.createFederation({ kv, allowPrivateAddress: true });
const keyPairs = Promise.all(["RSASSA-PKCS1-v1_5", "Ed25519"].map(fedify.generateCryptoKeyPair));
const objects = new Map(); // the notes, and the sent and received activities
const notes = new Map();
const inbox = [];
const moving = new Map(); // a person's `alias` and `successor`, by name

federation
  .setActorDispatcher("/users/{identifier}", async (context, name) => {
    const keys = await context.getActorKeyPairs(name);
    return new vocab.Person({
      id: context.getActorUri(name),
      preferredUsername: name,
      name: "Dora",
      summary: "<p>Made of <b>Fedify</b></p>",
      inbox: context.getInboxUri(name),
      followers: new URL(`${context.getActorUri(name)}/followers`),
      endpoints: new vocab.Endpoints({ sharedInbox: context.getInboxUri() }),
      publicKey: keys[0].cryptographicKey,
      assertionMethods: keys.map((key) => key.multikey),
      ...moving.get(name),
    });
  })
  .setKeyPairsDispatcher(() => keyPairs)
  // Like GoToSocial, this server shows its people only to a verified signer.
  .authorize(async (context) => (await context.getSignedKeyOwner()) !== null);

federation.setObjectDispatcher(vocab.Note, "/notes/{id}", ({ url }) => notes.get(url.href) ?? null);

// Fedify calls the listener only after it has verified the signature and the key's owner.
federation.setInboxListeners("/users/{identifier}/inbox", "/inbox").on(vocab.Activity, async (_, activity) => {
  objects.set(activity.id.href, activity);
  inbox.push(await describe(activity));
});

// Returns what Fedify has understood. Only a clone forgets the JSON that it was parsed from.
async function describe(object) {
  return object && object.clone().toJsonLd({ format: "compact" });
}

function describeExchange({ method, url, headers }, { status }) {
  return { method, url, status, signature_input: headers.get("signature-input") };
}

const commands = {
  async look_up(context, { target, signer }) {
    const options = signer ? { documentLoader: await context.getDocumentLoader({ identifier: signer }) } : {};
    return describe(await context.lookupObject(target, options));
  },

  async list(context, { uri, signer }) {
    const options = { documentLoader: await context.getDocumentLoader({ identifier: signer }) };
    const object = await context.lookupObject(uri, options);
    const collection = object instanceof vocab.Note ? await object.getReplies(options) : object;
    const items = [];
    for await (const item of context.traverseCollection(collection, options)) items.push(await describe(item));
    return items;
  },

  // Fedify parses the properties, and later writes the note in its own way.
  async write(context, { id = `${context.origin}/notes/${randomUUID()}`, ...properties }) {
    const document = { "@context": "https://www.w3.org/ns/activitystreams", type: "Note", id, ...properties };
    const note = (await vocab.Note.fromJsonLd(document)).clone({ attribution: context.getActorUri("dora") });
    objects.set(id, note);
    if (note.toId.href === vocab.PUBLIC_COLLECTION.href) notes.set(id, note);
    return id;
  },

  async send(context, { sender, recipient, type, object, content, target }) {
    const embed = (uri) => (type === "Delete" ? new vocab.Tombstone({ id: new URL(uri) }) : objects.get(uri));
    const activity = new vocab[type]({
      id: new URL(`/activities/${randomUUID()}`, context.origin),
      actor: context.getActorUri(sender),
      objects: [object].flat().map((uri) => embed(uri) ?? new URL(uri)),
      content,
      target: target && new URL(target),
      to: type === "Announce" ? vocab.PUBLIC_COLLECTION : new URL(recipient),
    });
    objects.set(activity.id.href, activity);
    await context.sendActivity({ identifier: sender }, await context.lookupObject(recipient), activity);
    return activity.id.href;
  },

  async write_question(context, { id = `${context.origin}/questions/${randomUUID()}`, voters, ...properties }) {
    const document = { "@context": "https://www.w3.org/ns/activitystreams", type: "Question", id, ...properties };
    const question = await vocab.Question.fromJsonLd(document);
    objects.set(id, question.clone({ attribution: context.getActorUri("dora"), voters }));
    return id;
  },
  set_moving(_, { name, alias, successor }) {
    moving.set(name, { alias: alias && new URL(alias), successor: successor && new URL(successor) });
    return null;
  },

  // After any 404, Fedify tries its other format of signatures, and keeps that for the host.
  async sign_by(_, { format }) {
    await kv.set(["_fedify", "httpMessageSignaturesSpec", siteUrl], format);
    return null;
  },

  read_inbox: (_, { actor }) => inbox.filter((activity) => activity.actor === actor),

  take_traffic: () => Object.fromEntries(Object.entries(traffic).map(([name, list]) => [name, list.splice(0)])),
};

async function serve(incoming, outgoing) {
  const { method, headers, url } = incoming;
  const body = method === "POST" ? await buffer(incoming) : null;
  const request = new Request(`https://${headers.host}${url}`, { method, headers, body });
  const response = await federation.fetch(request, { contextData: null });
  traffic.served.push(describeExchange(request, response));
  outgoing.writeHead(response.status, Object.fromEntries(response.headers)).end(await response.text());
}

async function main() {
  const server = https.createServer({ cert: readFileSync(certificateFile), key: readFileSync(keyFile) }, serve);
  await once(server.listen(0, ip), "listening");
  const context = federation.createContext(new URL(`https://${ip}:${server.address().port}`), null);
  console.log(context.origin);
  for await (const line of createInterface({ input: process.stdin })) {
    const { command, ...parameters } = JSON.parse(line);
    try {
      console.log(JSON.stringify({ result: await commands[command](context, parameters) }));
    } catch (error) {
      console.log(JSON.stringify({ error: error.stack }));
    }
  }
  process.exit();
}

main();
