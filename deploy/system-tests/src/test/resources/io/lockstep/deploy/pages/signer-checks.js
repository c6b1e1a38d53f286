const { canSign, createSigner } = tested;

same('this page may sign', canSign(), true);
// Test case 2 of RFC 4231.
const hmac = await createSigner('name', 'Jefe');
same('the key has its name', hmac.apiKey, 'name');
same('HMAC-SHA256', await hmac.sign('what do ya want for nothing?'),
  '5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843');

const pair = await crypto.subtle.generateKey('Ed25519', true, ['sign', 'verify']);
const toBase64 = (buffer) => btoa(String.fromCharCode(...new Uint8Array(buffer)));
const der = toBase64(await crypto.subtle.exportKey('pkcs8', pair.privateKey));
// A field of one line takes the line ends out.
for (const [what, end] of [['with lines', '\n'], ['in one line', '']]) {
  const pem = `-----BEGIN PRIVATE KEY-----${end}${der}${end}-----END PRIVATE KEY-----`;
  const signature = await (await createSigner('name', pem)).sign('symbol=BTCUSDT');
  const bytes = Uint8Array.from(atob(signature), (character) => character.charCodeAt(0));
  const text = new TextEncoder().encode('symbol=BTCUSDT');
  same(`Ed25519 ${what}`, await crypto.subtle.verify('Ed25519', pair.publicKey, bytes, text), true);
}
