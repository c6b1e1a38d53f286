/**
 * Fields, and lists of facts. A field has a name and a label, and optionally: options, of values or of pairs of a value
 * and a text; isList, for several options at once; type, 'number' or 'time'; value, its default; current, a value that
 * is sent only if it is changed; isOptional; ifEmpty, what leaving it empty means; and maxBytes.
 */

import { element } from './dom.js';

const NUMBER = /^-?\d+(\.\d+)?$/;

/** Pairs of a name and a value. Those without a value are left out. */
export function facts(pairs) {
  return element('dl', { className: 'facts' }, ...pairs.filter(([, value]) => (value ?? '') !== '').map(
    ([name, value]) => element('div', {}, element('dt', { text: name }), element('dd', {}, value))));
}

export function formField({ name, label, options, isList, type, current, value = current, isOptional, ifEmpty }) {
  if (isList) {
    return element('fieldset', { name }, element('legend', { text: label }), ...options.map((option) => (
      element('label', {}, element('input', { type: 'checkbox', value: option }), option))));
  }
  const pairs = [...isOptional ? [['', 'Any']] : [], ...options ?? []].map((option) => [option].flat());
  const field = options ?
    element('select', { name }, ...pairs.map(([option, text = option]) => element('option', { value: option, text }))) :
    element('input', {
      name, type: type === 'time' ? 'datetime-local' : 'text', placeholder: ifEmpty ?? '', autocapitalize: 'off',
    });
  field.value = value ?? field.value;
  return element('label', {}, element('span', { text: label }), field);
}

/** The values that are given, by name. Throws for the first bad one, and puts the focus there. */
export function readFields(form, fields) {
  const values = {};
  for (const field of fields) {
    const node = form.elements[field.name];
    const text = field.isList ? [...node.querySelectorAll(':checked')].map(({ value }) => value).join() : node.value;
    const value = field.type === 'number' ? text.replace(/\s/g, '') : text.trim();
    const problem = problemOf(field, value);
    node.ariaInvalid = problem ? 'true' : null;
    if (problem) {
      (node.elements?.[0] ?? node).focus();
      throw new RangeError(`${field.label}: ${problem}`);
    }
    if (value !== '' && value !== String(field.current ?? '')) {
      values[field.name] = value;
    }
  }
  return values;
}

function problemOf({ type, isOptional, ifEmpty, maxBytes = Infinity }, value) {
  const bytes = new TextEncoder().encode(value).length;
  if (value === '') {
    return isOptional || ifEmpty ? null : 'required.';
  }
  if (type === 'number' && !NUMBER.test(value)) {
    return `write it like 1234.5, with a point and without commas, not ${value}`;
  }
  return bytes > maxBytes ? `at most ${maxBytes} bytes in UTF-8, not ${bytes}.` : null;
}
