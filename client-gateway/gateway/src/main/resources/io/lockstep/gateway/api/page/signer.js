/** Signs requests with an API key. The secret goes into the browser's key store at once and cannot be read again. */

const PEM = /-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\s]+)-----END PRIVATE KEY-----/;
const encoder = new TextEncoder();

/** Browsers offer Web Crypto only in a secure context. */
export function canSign() {
  return globalThis.isSecureContext === true && globalThis.crypto?.subtle !== undefined;
}

/** A signer for a key's name and its secret: text for HMAC-SHA256, a PEM private key for Ed25519. */
export async function createSigner(apiKey, secret) {
  const pem = PEM.exec(secret);
  if (pem) {
    const bytes = Uint8Array.from(atob(pem[1].replace(/\s/g, '')), (character) => character.charCodeAt(0));
    const key = await crypto.subtle.importKey('pkcs8', bytes, 'Ed25519', false, ['sign']);
    return { apiKey, sign: async (text) => base64(await crypto.subtle.sign('Ed25519', key, encoder.encode(text))) };
  }
  const key = await crypto.subtle.importKey(
    'raw', encoder.encode(secret), { name: 'HMAC', hash: 'SHA-256' }, false, ['sign']);
  return { apiKey, sign: async (text) => hex(await crypto.subtle.sign('HMAC', key, encoder.encode(text))) };
}

function hex(buffer) {
  return Array.from(new Uint8Array(buffer), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function base64(buffer) {
  return btoa(String.fromCharCode(...new Uint8Array(buffer)));
}
