// Decrypts the push in the argument with npm's http_ece, which shares no code with the site's sender.
const { createECDH } = require("node:crypto");
const ece = require("http_ece");

const { body, privateKey, ...parameters } = JSON.parse(process.argv[2]);
const key = createECDH("prime256v1");
key.setPrivateKey(privateKey, "hex");
process.stdout.write(ece.decrypt(Buffer.from(body, "hex"), { ...parameters, privateKey: key }));
