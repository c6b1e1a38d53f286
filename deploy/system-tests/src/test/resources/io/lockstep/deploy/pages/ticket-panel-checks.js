// What becomes of an order when the exchange does not say.
const { Refusal } = await import(`${folder}api.js`);
const form = document.querySelector('#ticket').cloneNode(true);
document.body.append(form);
const market = { symbol: 'BTCUSDT', base: 'BTC', quote: 'USDT', tickSize: '0.01', stepSize: '0.001' };
const placed = [];
const answers = [];
const next = async () => {
  const answer = answers.shift();
  if (answer instanceof Error) {
    throw answer;
  }
  return answer;
};
const account = {
  free: () => '100.00',
  place: (order) => {
    placed.push(order);
    return next();
  },
  find: next,
};
const unknown = () => new Refusal(503, { code: -1007, msg: 'Unknown.' });
const absent = () => new Refusal(400, { code: -2013, msg: 'Order does not exist.' });
const filled = { side: 'BUY', origQty: '0.500', executedQty: '0.500', cummulativeQuoteQty: '1.50', status: 'FILLED' };
const ticket = new tested.TicketPanel(form, 1);
const message = form.querySelector('output');
const send = async (...told) => {
  answers.push(...told);
  form.requestSubmit();
  const button = form.querySelector('[type=submit]');
  while (button.ariaDisabled) {
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  return message.textContent;
};
const type = (name, value) => {
  form.elements[name].value = value;
  form.elements[name].dispatchEvent(new Event('input', { bubbles: true }));
};

ticket.show(market);
same('nobody is signed in', [await send(), placed.length], ['Connect a key first.', 0]);
ticket.useAccount(account);
type('price', '3');
form.querySelector('[data-percent="50"]').click();
same('half of the money', [form.elements.total.value, form.elements.quantity.value], ['50', '16.666']);
type('quantity', '0.5');
same('the total follows', form.elements.total.value, '1.5');

same('it was placed after all', await send(unknown(), absent(), filled), 'BUY 0.5 BTC: FILLED, 0.5 BTC for 1.5 USDT.');
const lost = await send(unknown(), absent(), absent(), absent(), absent(), absent());
same('it is not there', lost, `The order ${placed[1].newClientOrderId} has not arrived yet. ` +
  'Sending it again unchanged places it once.');
await send(filled);
same('sent again it is the same order', placed[2], placed[1]);
await send(filled);
same('once it is known, the next is another order', placed[3].newClientOrderId !== placed[2].newClientOrderId, true);
await send(unknown(), absent(), absent(), absent(), absent(), absent());
type('quantity', '0.6');
await send(filled);
same('a changed order is another order', placed[5].newClientOrderId !== placed[4].newClientOrderId, true);
same('a refusal in the words of the exchange',
  await send(new Refusal(400, { code: -1013, msg: 'Filter failure: LOT_SIZE', detail: 'quantity: too small' })),
  'Filter failure: LOT_SIZE\nquantity: too small');
form.remove();
