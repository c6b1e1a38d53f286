// A connection whose other side is played here.
const RealWebSocket = globalThis.WebSocket;
const sockets = [];
globalThis.WebSocket = class {
  static OPEN = 1;
  sent = [];
  readyState = 0;
  isClosed = false;

  constructor(url) {
    this.url = url;
    sockets.push(this);
  }

  accept() {
    this.readyState = 1;
    this.onopen();
  }

  send(text) {
    this.sent.push(JSON.parse(text));
  }

  tell(message) {
    this.onmessage({ data: JSON.stringify(message) });
  }

  close() {
    this.isClosed = true;
  }
};
const until = async (condition) => {
  while (!condition()) {
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
};
const states = [];
const events = [];
let opened = 0;
const channel = new tested.Channel('ws://gateway/stream', 'ping', {
  onState: (state) => states.push(state),
  onOpen: () => opened++,
  onEvent: (event) => events.push(event),
}, 20);

try {
  const early = await channel.request('SUBSCRIBE', []).catch((problem) => problem.message);
  same('nothing is sent before it is open', early, 'The connection is lost.');
  channel.open();
  const [first] = sockets;
  first.accept();
  const answer = channel.request('SUBSCRIBE', ['a']);
  const refusal = channel.request('SUBSCRIBE', ['b']).catch((problem) => [problem.message, problem.code]);
  same('requests', first.sent.map(({ params }) => params), [['a'], ['b']]);
  first.tell({ stream: 'a', data: 1 });
  first.tell({ id: first.sent[1].id, error: { code: 2, msg: 'No.' } });
  first.tell({ id: first.sent[0].id, result: null });
  same('each gets its own answer', [await answer, await refusal], [null, ['No.', 2]]);
  same('the rest are events', events, [{ stream: 'a', data: 1 }]);

  const open = channel.request('SUBSCRIBE', ['c']).catch((problem) => problem.message);
  await until(() => first.isClosed);
  same('nobody answers the heartbeat', [states, await open],
    [['connecting', 'open', 'waiting'], 'The connection is lost.']);
  await until(() => sockets.length === 2);
  sockets[1].accept();
  same('it comes back by itself', [states.at(-1), opened], ['open', 2]);
} finally {
  channel.close();
  globalThis.WebSocket = RealWebSocket;
}
same('closed for good', [sockets.at(-1).isClosed, states.at(-1)], [true, 'closed']);
