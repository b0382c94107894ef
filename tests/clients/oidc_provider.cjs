// Runs npm's oidc-provider for one site. Its log-in page takes a person's claims as JSON.
// The library's own pages are replaced, because they load a font from the web.
const { generateKeyPairSync, randomUUID } = require("node:crypto");
const { createServer } = require("node:http");
const { text } = require("node:stream/consumers");

const { OIDC_ISSUER, OIDC_CLIENT_ID, OIDC_CLIENT_SECRET, SITE_URL } = process.env;
const people = new Map();

const page = (body) => `<!doctype html><title>Provider</title><link rel="icon" href="data:,"><main>${body}</main>`;
const LOGIN_FORM = `<form method="post"><label>Claims <input name="claims"></label>
  <button>Sign in</button><button name="cancel">Cancel</button></form>`;
const LOGOUT_BUTTON = `<button form="op.logoutForm" name="logout" value="yes">Sign out</button>`;

const configuration = {
  clients: [
    { client_id: OIDC_CLIENT_ID, client_secret: OIDC_CLIENT_SECRET, redirect_uris: [`${SITE_URL}/login/sso/back`] },
  ],
  jwks: { keys: [generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" })] },
  cookies: { keys: [randomUUID()] },
  pkce: { required: () => true },
  claims: { email: ["email", "email_verified"], profile: ["preferred_username", "groups"] },
  conformIdTokenClaims: false, // a person's `only_in` is "id_token" or "userinfo", and decides instead
  findAccount(context, sub) {
    const person = people.get(sub);
    return { accountId: sub, claims: (use) => ((person.only_in ?? use) === use ? person : { sub }) };
  },
  // An organization's provider asks for no consent to its own sites.
  async loadExistingGrant({ oidc }) {
    const grant = new oidc.provider.Grant({ clientId: OIDC_CLIENT_ID, accountId: oidc.session.accountId });
    grant.addOIDCScope("openid email profile");
    await grant.save();
    return grant;
  },
  renderError: (context, error) => (context.body = error),
  features: {
    devInteractions: { enabled: false },
    rpInitiatedLogout: {
      logoutSource: (context, form) => (context.body = page(form + LOGOUT_BUTTON)),
      postLogoutSuccessSource: (context) => (context.body = page("Signed out")),
    },
  },
};

async function logIn(provider, request, response) {
  if (request.method === "GET") return response.setHeader("Content-Type", "text/html").end(page(LOGIN_FORM));
  const form = new URLSearchParams(await text(request));
  if (form.has("cancel")) return provider.interactionFinished(request, response, { error: "access_denied" });
  const person = JSON.parse(form.get("claims"));
  people.set(person.sub, person);
  return provider.interactionFinished(request, response, { login: { accountId: person.sub } });
}

// The package is an ES module, and only `require` searches NODE_PATH.
import(require.resolve("oidc-provider")).then(({ default: Provider }) => {
  const provider = new Provider(OIDC_ISSUER, configuration);
  const handle = provider.callback();
  createServer((request, response) =>
    request.url.startsWith("/interaction/") ? logIn(provider, request, response) : handle(request, response),
  ).listen(new URL(OIDC_ISSUER).port, "127.0.0.1");
});
