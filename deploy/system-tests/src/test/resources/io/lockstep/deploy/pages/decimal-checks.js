const { scaleOf, toUnits, toText, trim, group, readAmount, multiply, quantityFor, floorTo } = tested;

same('units', toUnits('1.25', 4), 12500n);
same('units beyond what a float can tell', toUnits('9007199254740993.00000001', 8), 900719925474099300000001n);
same('units with zeros behind the scale', toUnits('0.500', 1), 5n);
fails('too many decimals', () => toUnits('0.55', 1));
fails('not a number', () => toUnits('1e5', 8));
same('text', toText(12500n, 4), '1.2500');
same('small text', toText(5n, 8), '0.00000005');
same('whole text', toText(5n, 0), '5');
same('scale', [scaleOf('0.0100'), scaleOf('10')], [4, 0]);
same('trimmed', ['1.2500', '100', '100.00', '0.0'].map(trim), ['1.25', '100', '100', '0']);
same('grouped', ['1234567.8901', '999', '1000'].map(group), ['1\u202f234\u202f567.8901', '999', '1\u202f000']);

same('typed', ['1', '.5', '007.50', '95 000.10', '95\u202f000'].map((text) => readAmount(text, 'Price')),
  ['1', '0.5', '7.5', '95000.1', '95000']);
for (const text of ['', ' ', '0,5', '1,000.5', '1e3', '-1', '+1', '.', 'abc', '1.2.3', '٣']) {
  fails(`typed ${text}`, () => readAmount(text, 'Price'));
}

same('product', multiply('0.1', '0.2'), '0.02');
same('quantity that an amount buys', quantityFor('100', '3', '0.001'), '33.333');
same('no more than the amount pays', quantityFor('0.3', '0.1', '1'), '3');
same('a price of nothing', quantityFor('1', '0', '1'), '0');
same('down to a step', [floorTo('1.999', '0.05'), floorTo('7', '2')], ['1.950', '6']);
