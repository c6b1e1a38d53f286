import { element } from './dom.js';

/**
 * A table that a narrow screen shows as one card per row. A column is [name, cell(item), className], and a cell is
 * text, a node or a list of them. A column of the class "actions" has no visible name.
 */
export function table(columns, items, rowClass = () => '') {
  const names = columns.map(([name, , className = '']) => element('th', { scope: 'col', className },
    element('span', { text: name, className: className === 'actions' ? 'unseen' : '' })));
  const rows = items.map((item) => element('tr', { className: rowClass(item) },
    ...columns.map(([name, cell, className = '']) => (
      element('td', { className, 'data-name': name }, ...[cell(item) ?? ''].flat())))));
  return element('table', { className: 'cards' },
    element('thead', {}, element('tr', {}, ...names)), element('tbody', {}, ...rows));
}

export const side = (name) => element('span', { text: name, className: name === 'BUY' ? 'buy' : 'sell' });
