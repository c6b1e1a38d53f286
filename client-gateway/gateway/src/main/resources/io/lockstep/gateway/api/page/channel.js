import { Refusal } from './api.js';
import { parseJson } from './json.js';

const FIRST_DELAY_MS = 500;
const MAX_DELAY_MS = 10_000;
const HEARTBEAT_MS = 10_000;

/**
 * A WebSocket for requests and events. It reconnects when the connection is lost or silent.
 *
 * It calls onState('connecting' | 'open' | 'waiting' | 'closed'), onOpen() after each connect so that the caller can
 * resubscribe, and onEvent(message).
 */
export class Channel {
  #url;
  #heartbeat;
  #heartbeatMs;
  #listener;
  #socket = null;
  #answers = new Map();
  #lastId = 0;
  #delayMs = FIRST_DELAY_MS;
  #timer = null;

  /** heartbeat is the method of a request that changes nothing. */
  constructor(url, heartbeat, listener, heartbeatMs = HEARTBEAT_MS) {
    this.#url = url;
    this.#heartbeat = heartbeat;
    this.#heartbeatMs = heartbeatMs;
    this.#listener = listener;
  }

  open() {
    clearTimeout(this.#timer);
    this.#listener.onState('connecting');
    const socket = new WebSocket(this.#url);
    this.#socket = socket;
    socket.onopen = () => {
      this.#delayMs = FIRST_DELAY_MS;
      this.#timer = setInterval(() => this.#beat(), this.#heartbeatMs);
      this.#listener.onState('open');
      this.#listener.onOpen();
    };
    socket.onmessage = ({ data }) => this.#onMessage(parseJson(data));
    socket.onclose = () => this.#onLost();
  }

  close() {
    this.#drop();
    this.#listener.onState('closed');
  }

  /** Reconnects now, without waiting for the back-off. */
  hurry() {
    if (this.#socket === null && this.#timer !== null) {
      this.open();
    }
  }

  get isOpen() {
    return this.#socket?.readyState === WebSocket.OPEN;
  }

  request(method, params) {
    if (!this.isOpen) {
      return Promise.reject(new Refusal(0, { msg: 'The connection is lost.' }));
    }
    const id = ++this.#lastId;
    this.#socket.send(JSON.stringify({ id, method, params }));
    return new Promise((resolve, reject) => this.#answers.set(id, { resolve, reject }));
  }

  #onMessage(message) {
    const answer = this.#answers.get(message.id);
    if (!answer) {
      this.#listener.onEvent(message);
      return;
    }
    this.#answers.delete(message.id);
    if (message.error) {
      answer.reject(new Refusal(message.status ?? 400, message.error));
    } else {
      answer.resolve(message.result);
    }
  }

  /** A heartbeat that is still unanswered at the next one means that the connection is dead. */
  #beat() {
    if (this.#answers.has('beat')) {
      this.#onLost();
      return;
    }
    this.#answers.set('beat', { resolve() {}, reject() {} });
    this.#socket.send(JSON.stringify({ id: 'beat', method: this.#heartbeat }));
  }

  #onLost() {
    this.#drop();
    this.#timer = setTimeout(() => this.open(), this.#delayMs * (0.75 + Math.random() / 2));
    this.#delayMs = Math.min(2 * this.#delayMs, MAX_DELAY_MS);
    this.#listener.onState('waiting');
  }

  #drop() {
    clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#socket) {
      this.#socket.onopen = this.#socket.onmessage = this.#socket.onclose = null;
      this.#socket.close();
      this.#socket = null;
    }
    for (const { reject } of this.#answers.values()) {
      reject(new Refusal(0, { msg: 'The connection is lost.' }));
    }
    this.#answers.clear();
  }
}
