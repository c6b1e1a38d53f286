same('an id beyond a double', tested.parseJson('{"id":9007199254740993}'), { id: '9007199254740993' });
same('a negative one', tested.parseJson('[-9223372036854775807]'), ['-9223372036854775807']);
same('a long decimal', tested.parseJson('[12345678901.12345678]'), ['12345678901.12345678']);
same('short numbers stay numbers', tested.parseJson('[1797609607336,-1,0.5]'), [1797609607336, -1, 0.5]);
same('digits in a text', tested.parseJson('["a\\" 9007199254740993\\\\",true]'), ['a" 9007199254740993\\', true]);
fails('no JSON', () => tested.parseJson('<html>'));
