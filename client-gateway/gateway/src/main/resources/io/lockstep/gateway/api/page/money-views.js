/** The views of money that waits for a person: withdrawals, and changes that need a second one. */

import { ACCOUNT, amount, listOf, panel, TIME, utc } from './office.js';

const ASSET = ['Asset', (row) => row.asset];
const AMOUNT = ['Amount', (row) => amount(row.amount), 'figure'];
const TRANSFER = ['Transfer id', (row) => row.transferId, 'words'];
const NO_RULE = 'no second person';

const about = (row) => [
  ['Account', row.accountId || ''], ['Asset', row.asset], ['Amount', amount(row.amount)],
  ['Transfer id', row.transferId],
];

export function withdrawalList(office, query) {
  const decide = (row, decision, title, effect) => ({
    title, effect, route: 'withdrawals', hasOwnId: true, about: about(row),
    params: { accountId: row.accountId, transferId: row.transferId, decision },
  });
  return office.list('withdrawals', query, [TIME, ACCOUNT, ASSET, AMOUNT, TRANSFER, ...office.actions((row) => [
    ['Settle', decide(row, 'SETTLE', 'Settle the withdrawal', 'The money was paid out, and leaves the account.')],
    ['Release', decide(row, 'RELEASE', 'Release the withdrawal', 'It was not paid out. The customer gets it back.')],
  ])], 'No withdrawal waits.');
}

export function withdrawalsView(office, params) {
  const search = office.search(
    [{ name: 'accountId', label: 'Account id', type: 'number' }], params, (values) => office.go('withdrawals', values));
  return [panel('Waiting withdrawals', [], search, withdrawalList(office, params))];
}

function ruleChange({ asset, adjustmentsAbove, withdrawalsAbove } = {}) {
  const limit = (name, label, value) => ({ name, label, value, type: 'number', ifEmpty: NO_RULE });
  return {
    title: 'Set when a second person is needed', route: 'approval-rules',
    effect: 'Loosening a rule needs a second person too.',
    fields: [
      { name: 'asset', label: 'Asset', value: asset },
      limit('adjustmentsAbove', 'Adjustments above', adjustmentsAbove),
      limit('withdrawalsAbove', 'Withdrawals above', withdrawalsAbove),
    ],
  };
}

async function rules(office) {
  return [panel('Rules', office.buttons(['New rule', ruleChange()]), listOf(await office.get('approval-rules'), [
    ASSET, ['Adjustments above', (rule) => amount(rule.adjustmentsAbove) || NO_RULE, 'figure'],
    ['Withdrawals above', (rule) => amount(rule.withdrawalsAbove) || NO_RULE, 'figure'],
    ...office.actions((rule) => [['Change', ruleChange(rule)]]),
  ], 'No change needs a second person.'))];
}

/** What an approval does, by its kind. */
function approvalEffect({ kind }) {
  return kind === 'KEY' ? 'The key counts as another person from now on. Approve it only if you know who holds it.' :
    kind.startsWith('WITHDRAWAL') ? 'The payment system may then send the withdrawal again.' : 'It is applied at once.';
}

/** The subject of a request that moves no money, or else the note of an adjustment. */
function subjectOf({ kind, key, note, adjustmentsAbove, withdrawalsAbove }) {
  const limit = (above) => (above ? `above ${amount(above)}` : NO_RULE);
  return kind === 'RULE' ? `Adjustments: ${limit(adjustmentsAbove)}. Withdrawals: ${limit(withdrawalsAbove)}.` :
    key ?? note;
}

export function approvalsView(office) {
  const decide = (row, decision, title, effect) => ({
    title, effect, route: 'approvals', params: { approvalId: row.approvalId, decision },
    about: [
      ['Kind', row.kind], ...about(row), ['Subject', subjectOf(row)], ['Asked by', row.requestedBy],
      ['Why', row.reason], ['Expires, UTC', utc(row.expireTime)],
    ],
  });
  return [panel('Waiting for a second person', [], office.list('approvals', {}, [
    TIME, ['Kind', (row) => row.kind], ['Status', (row) => row.status], ACCOUNT, ASSET, AMOUNT,
    ['Subject', subjectOf, 'words'], ['Asked by', (row) => row.requestedBy, 'words'],
    ['Why', (row) => row.reason, 'words'],
    ...office.actions((row) => [
      row.status === 'WAITING' && ['Approve', decide(row, 'APPROVE', 'Approve the request', approvalEffect(row))],
      row.kind !== 'KEY' && ['Decline', decide(row, 'DECLINE', 'Decline the request')],
    ]),
  ], 'Nothing waits.')), rules(office)];
}
