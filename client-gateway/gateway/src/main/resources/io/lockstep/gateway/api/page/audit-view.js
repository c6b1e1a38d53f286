/** The view of who changed what, when and why. */

import { element } from './dom.js';
import { ACCOUNT, panel, TIME, TIME_RANGE } from './office.js';

function changeText({ event, ...fields }) {
  const given = Object.entries(fields).filter(([, value]) => value !== null && value !== '');
  return element('p', {}, `${event} `,
    element('span', { className: 'quiet', text: given.map(([name, value]) => `${name} ${value}`).join(', ') }));
}

function effectOf({ reject, changes }) {
  return reject ? element('span', { className: 'sell', text: reject }) :
    changes.length > 0 ? changes.map(changeText) : 'none';
}

export function auditList(office, query) {
  return office.list('audit', query, [
    TIME, ['Event', (row) => element('span', { text: row.eventSeq, title: `Chain hash ${row.chainHash}` }), 'figure'],
    ['Who', (row) => row.requestedBy || row.principal, 'words'], ['Command', (row) => row.command], ACCOUNT,
    ['Why', (row) => row.reason, 'words'],
    ['Effect', effectOf, 'words'],
  ], 'No changes.');
}

export function auditView(office, params) {
  const search = office.search([
    { name: 'accountId', label: 'Account id', type: 'number' }, { name: 'requestedBy', label: 'Who' },
    { name: 'command', label: 'Command' }, ...TIME_RANGE,
  ], params, (values) => office.go('audit', values));
  return [panel('Audit trail', [], search, auditList(office, params))];
}
