import { canSign, createSigner } from './signer.js';

/** The API key form. The fields are cleared at once; only the browser's key store keeps the secret. */
export class KeyPanel {
  #form;
  #connected;
  #message;
  #onSigner;

  /** onSigner receives a signer, or null to sign out. It may throw an error to display. */
  constructor(root, onSigner) {
    this.#form = root.querySelector('form');
    this.#connected = root.querySelector('.connected');
    this.#message = root.querySelector('output');
    this.#onSigner = onSigner;
    root.querySelector('.insecure').hidden = canSign();
    this.#form.hidden = !canSign();
    const port = location.port || 80;
    root.querySelector('.port').textContent = `ssh -L ${port}:localhost:${port} ${location.hostname}`;
    root.querySelector('.local').textContent = `http://localhost:${port}/`;
    this.#form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#connect();
    });
    this.#form.elements.key.addEventListener('input', ({ target }) => this.#split(target));
    this.#connected.querySelector('button').addEventListener('click', () => this.#leave());
  }

  /** A key file has one line, key:secret. After the colon, typing continues in the secret's field. */
  #split(field) {
    const colon = field.value.indexOf(':');
    if (colon > 0) {
      const { secret } = this.#form.elements;
      secret.value = field.value.slice(colon + 1).trim();
      field.value = field.value.slice(0, colon);
      secret.focus();
    }
  }

  async #connect() {
    const { key, secret } = this.#form.elements;
    const apiKey = key.value.trim();
    this.#message.textContent = '';
    try {
      if (apiKey === '' || secret.value === '') {
        throw new Error('Both the key and its secret are needed.');
      }
      const signer = await createSigner(apiKey, secret.value.trim());
      await this.#onSigner(signer);
      this.#form.reset();
      this.#show(apiKey);
    } catch (problem) {
      this.#message.textContent = problem.message;
    }
  }

  #leave() {
    this.#onSigner(null);
    this.#show(null);
    this.#form.elements.key.focus();
  }

  #show(apiKey) {
    this.#form.hidden = apiKey !== null;
    this.#connected.hidden = apiKey === null;
    this.#connected.querySelector('.name').textContent = apiKey ?? '';
  }
}
