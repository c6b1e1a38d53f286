const { Book, steps } = tested;

const update = (U, u, b, a = []) => ({ U, u, b, a });
const book = new Book(2, 1);
same('an update before the snapshot waits', book.onUpdate(update(5, 6, [['10.00', '1.0']])), true);
same('no book yet', [book.isReady, book.bids], [false, []]);
same('the snapshot', book.onSnapshot({ lastUpdateId: 5, bids: [['9.00', '2.0']], asks: [['11.00', '3.0']] }), true);
same('both are in the book', book.bids, [[1000n, 10n], [900n, 20n]]);
same('an old update changes nothing', [book.onUpdate(update(4, 6, [['10.00', '0.0']])), book.bids.length], [true, 2]);
same('a level ends', [book.onUpdate(update(7, 7, [['10.00', '0.0']])), book.bids], [true, [[900n, 20n]]]);
same('a missing update is seen', [book.onUpdate(update(9, 9, [['8.00', '1.0']])), book.isReady], [false, false]);
same('a snapshot from before it will not do', book.onSnapshot({ lastUpdateId: 7, bids: [], asks: [] }), false);
same('a newer one does', book.onSnapshot({ lastUpdateId: 8, bids: [], asks: [] }), true);
same('with the update after it', book.bids, [[800n, 10n]]);

const levels = [[101n, 1n], [104n, 2n], [109n, 3n], [111n, 4n]];
same('asks rounded up', steps(levels, 10n, true, 9), [[110n, 6n, 6n], [120n, 4n, 10n]]);
same('bids rounded down', steps([...levels].reverse(), 10n, false, 1), [[110n, 4n, 4n]]);

// A server's book that changes at random, and a client that joins at any time and loses a message now and then.
let state = seed;
const random = (bound) => {
  state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  return Math.floor(state / 2 ** 32 * bound);
};
const server = { bids: new Map(), asks: new Map() };
const levelsOf = (side) => [...server[side]].filter(([, quantity]) => quantity !== '0.0');
const client = new Book(2, 1);
let id = 1;
let compared = 0;
for (let step = 0; step < 3_000; step++) {
  const message = update(id, id + random(3), [], []);
  id = message.u + 1;
  for (let i = random(4); i > 0; i--) {
    const [side, changes] = random(2) === 0 ? ['bids', message.b] : ['asks', message.a];
    const level = [`${1 + random(40)}.00`, random(3) === 0 ? '0.0' : `${1 + random(9)}.0`];
    server[side].set(...level);
    changes.push(level);
  }
  const isLost = random(50) === 0;
  if (!isLost) {
    client.onUpdate(message);
  }
  if (!client.isReady && random(5) === 0) {
    client.onSnapshot({ lastUpdateId: message.u, bids: levelsOf('bids'), asks: levelsOf('asks') });
  }
  if (client.isReady && !isLost) {
    compared++;
    const expected = levelsOf('bids').map(([price, quantity]) => [parseInt(price) * 100, parseInt(quantity) * 10]);
    const actual = client.bids.map(([price, quantity]) => [Number(price), Number(quantity)]);
    same(`bids after step ${step}`, actual, expected.sort((a, b) => b[0] - a[0]));
  }
}
same('there was much to compare', compared > 1_000, true);

const finer = new tested.Book(1, 0);
finer.onSnapshot({ lastUpdateId: 1, bids: [['5.50', '2.0']], asks: [['6.00', '1.0']] });
finer.onUpdate({ U: 2, u: 2, b: [['5.55', '0.5']], a: [] });
same('a finer tick and lot', [finer.priceScale, finer.quantityScale, finer.bids, finer.asks],
  [2, 1, [[555n, 5n], [550n, 20n]], [[600n, 10n]]]);
