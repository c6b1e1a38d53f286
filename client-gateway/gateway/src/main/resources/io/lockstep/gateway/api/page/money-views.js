/** The views of money that waits for a person: withdrawals, and changes that need a second one. */

import { element } from './dom.js';
import { facts } from './forms.js';
import { ACCOUNT, amount, listOf, panel, TIME, utc } from './office.js';

const ASSET = ['Asset', (row) => row.asset];
const AMOUNT = ['Amount', (row) => amount(row.amount), 'figure'];
const TRANSFER = ['Transfer id', (row) => row.transferId, 'words'];
const NO_RULE = 'no second person';
/** The two halves of a rule, by the kind of their approval. Each has its own route. */
const RULES = {
  RULE: ['approval-rules', ['adjustmentsAbove', 'Adjustments'], ['withdrawalsAbove', 'Withdrawals']],
  TRANSFER_RULE: ['transfer-rules', ['depositsAbove', 'Deposits'], ['transfersAbove', 'Transfers']],
};
const NOT_PAID = 'Confirm only what was not paid before the restore or the promotion. It may then be paid or released.';
const UNFENCED = 'Withdrawals no longer wait for the standby. If it was promoted, both sites may pay.';

const warning = (text) => (text ? element('p', { className: 'sell', text }) : '');

const about = (row) => [
  ['Account', row.accountId || ''], ['Asset', row.asset], ['Amount', amount(row.amount)],
  ['Transfer id', row.transferId],
];

export function withdrawalList(office, query) {
  const decide = (row, decision, title, effect) => ({
    title, effect, route: 'withdrawals', hasOwnId: true, about: about(row),
    params: { accountId: row.accountId, transferId: row.transferId, decision },
  });
  const confirm = (row) => ({
    title: 'Confirm the inherited hold', effect: NOT_PAID, route: 'hold-confirmations', about: about(row),
    params: { accountId: row.accountId, transferId: row.transferId },
  });
  const state = ['State', (row) => (row.unconfirmed ? warning('Unconfirmed: it may have been paid') : 'Held'), 'words'];
  return office.list('withdrawals', query, [TIME, ACCOUNT, ASSET, AMOUNT, TRANSFER, state, ...office.actions((row) => [
    ['Settle', decide(row, 'SETTLE', 'Settle the withdrawal', 'The money was paid out, and leaves the account.')],
    row.unconfirmed ? ['Confirm hold', confirm(row)] :
      ['Release', decide(row, 'RELEASE', 'Release the withdrawal', 'It was not paid out. The customer gets it back.')],
  ])], 'No withdrawal waits.');
}

async function site(office) {
  const { siteEpoch, fenced, unconfirmedHolds } = await office.get('site');
  const title = fenced ? 'Lift the fence' : 'Set the fence';
  const buttons = office.buttons([title, {
    title, route: 'payout-fence', params: { fenced: !fenced },
    effect: fenced ? UNFENCED : 'No withdrawal is answered until the standby has it.',
  }], unconfirmedHolds > 0 && ['Confirm all holds', {
    title: 'Confirm all inherited holds', route: 'hold-confirmations', params: { all: true }, effect: NOT_PAID,
    outcome: ({ confirmedHolds }) => [['Confirmed holds', confirmedHolds]],
  }]);
  return [panel('Site', buttons, facts([
    ['Payout fence', fenced ? 'set' : 'not set'], ['Epoch', siteEpoch], ['Begun, UTC', utc(siteEpoch)],
    ['Unconfirmed holds', unconfirmedHolds],
  ]))];
}

export function withdrawalsView(office, params) {
  const search = office.search(
    [{ name: 'accountId', label: 'Account id', type: 'number' }], params, (values) => office.go('withdrawals', values));
  return [panel('Waiting withdrawals', [], search, withdrawalList(office, params)), site(office)];
}

function ruleChange([route, ...limits], rule = {}) {
  return {
    title: 'Set when a second person is needed', route,
    effect: 'Loosening a rule needs a second person too.',
    fields: [
      { name: 'asset', label: 'Asset', value: rule.asset },
      ...limits.map(([name, text]) => (
        { name, label: `${text} above`, value: rule[name], type: 'number', ifEmpty: NO_RULE })),
    ],
  };
}

async function rules(office) {
  const buttons = office.buttons(
    ['New rule', ruleChange(RULES.RULE)], ['New transfer rule', ruleChange(RULES.TRANSFER_RULE)]);
  return [panel('Rules', buttons, listOf(await office.get('approval-rules'), [
    ASSET, ...Object.values(RULES).flatMap(([, ...limits]) => limits).map(
      ([name, text]) => [`${text} above`, (rule) => amount(rule[name]) || NO_RULE, 'figure']),
    ...office.actions((rule) => [
      ['Change', ruleChange(RULES.RULE, rule)], ['Change transfer rule', ruleChange(RULES.TRANSFER_RULE, rule)],
    ]),
  ], 'No change needs a second person.'))];
}

/** What an approval does, by its kind. */
function approvalEffect({ kind }) {
  return kind === 'KEY' ? 'The key counts as another person from now on. Approve it only if you know who holds it.' :
    kind === 'FENCE' ? UNFENCED :
      kind === 'ADJUSTMENT' || kind in RULES ? 'It is applied at once.' : 'The payment system may then send it again.';
}

/** A label is its creator's text, so it never stands in place of the key. */
const person = (key, label) => (label ? element('span', {}, element('bdi', { text: label }), ` (${key})`) : key);

/** The subject of a request that moves no money, the payee of a transfer, or the note of an adjustment. */
function subjectOf(row) {
  const limit = ([name, text]) => `${text}: ${row[name] ? `above ${amount(row[name])}` : NO_RULE}.`;
  return RULES[row.kind]?.slice(1).map(limit).join(' ') ?? {
    KEY: person(row.key, row.keyLabel), FENCE: 'Lift the payout fence', TRANSFER: `To account ${row.toAccountId}`,
  }[row.kind] ?? row.note;
}

const requester = (row) => person(row.requestedBy, row.requestedByLabel);

export function approvalsView(office) {
  const decide = (row, decision, title, effect) => ({
    title, effect, route: 'approvals', params: { approvalId: row.approvalId, decision },
    about: [
      ['Kind', row.kind], ...about(row), ['Subject', subjectOf(row)], ['Asked by', requester(row)],
      ['Warning', warning(row.warning)], ['Why', row.reason], ['Expires, UTC', utc(row.expireTime)],
    ],
  });
  return [panel('Waiting for a second person', [], office.list('approvals', {}, [
    TIME, ['Kind', (row) => row.kind], ['Status', (row) => row.status], ACCOUNT, ASSET, AMOUNT,
    ['Subject', subjectOf, 'words'], ['Asked by', (row) => [requester(row), warning(row.warning)], 'words'],
    ['Why', (row) => row.reason, 'words'],
    ...office.actions((row) => [
      row.status === 'WAITING' && ['Approve', decide(row, 'APPROVE', 'Approve the request', approvalEffect(row))],
      row.kind !== 'KEY' && ['Decline', decide(row, 'DECLINE', 'Decline the request')],
    ]),
  ], 'Nothing waits.')), rules(office)];
}
