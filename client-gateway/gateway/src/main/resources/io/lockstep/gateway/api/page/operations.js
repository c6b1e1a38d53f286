import { Api } from './api.js';
import { byId, element, setText } from './dom.js';
import { KeyPanel } from './key-panel.js';
import { Snapshot } from './snapshot.js';

const PERIOD_MS = 2_000;
const OVERVIEW = '../v1/admin/overview';

const api = new Api(new URL('.', location.href));
let signer = null;
let before = null;
let timer = 0;

const figure = (text) => element('td', { text, className: 'figure' });

function row(name, { text, isBad }, ...figures) {
  return element('tr', {},
    element('th', { text: name, scope: 'row' }),
    element('td', { text, className: isBad ? 'sell' : 'buy' }),
    ...figures.map(figure));
}

function show(snapshot) {
  const problems = snapshot.problems();
  byId('problems').replaceChildren(...(problems.length > 0 ?
    problems.map((text) => element('li', { text, className: 'sell' })) :
    [element('li', { text: 'None', className: 'quiet' })]));
  byId('figures').replaceChildren(...snapshot.figures(before).map(([name, value]) => (
    element('div', {}, element('dt', { text: name }), element('dd', { text: value })))));
  byId('processes').replaceChildren(...snapshot.processes.map((process) => row(
    process.name, process.state(), process.behind(), process.processor(before), process.heap(), process.disk(),
    process.clock())));
  byId('stores').replaceChildren(...snapshot.stores().map(({ name, state, behind }) => row(name, state, behind)));
}

async function refresh() {
  const asked = signer;
  const snapshot = new Snapshot(await api.signed(asked, 'GET', OVERVIEW));
  if (signer === asked) {
    show(snapshot);
    before = snapshot;
    byId('connection').textContent = 'Live';
    document.body.dataset.connection = 'open';
  }
}

async function repeat() {
  try {
    await refresh();
  } catch (problem) {
    setText(byId('connection'), problem.message);
    document.body.dataset.connection = 'waiting';
  }
  if (signer) {
    timer = setTimeout(repeat, PERIOD_MS);
  }
}

new KeyPanel(byId('keys'), async (connected) => {
  clearTimeout(timer);
  signer = connected;
  before = null;
  document.querySelector('main').hidden = true;
  if (signer) {
    try {
      await api.readClock();
      await refresh();
    } catch (problem) {
      signer = null;
      throw problem;
    }
    document.querySelector('main').hidden = false;
    timer = setTimeout(repeat, PERIOD_MS);
  } else {
    setText(byId('connection'), 'Connect an ADMIN key');
    delete document.body.dataset.connection;
  }
});
