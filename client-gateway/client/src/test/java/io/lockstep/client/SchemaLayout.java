package io.lockstep.client;

import org.xml.sax.InputSource;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The wire layout that an SBE schema defines: the offset of each field, and the enum codes. */
final class SchemaLayout
{
    /** Bytes before the first entry of a group: the length of an entry, and how many there are. */
    static final int GROUP_HEADER_LENGTH = 4;

    /**
     * One value of a message.
     *
     * @param path   name of the field; in a composite or a group, the name of the part follows after a dot.
     * @param offset after the message's header, bytes.
     * @param type   as it is encoded.
     * @param length how many of that type; more than 1 is text.
     * @param codes  names of an enum's values by their codes; else empty.
     */
    record Value(String path, int offset, PrimitiveType type, int length, Map<Long, String> codes)
    {
    }

    /**
     * A group that has one entry, which is enough to see where its values stand.
     *
     * @param offset      of the group's header after the message's header, bytes.
     * @param entryLength bytes.
     */
    record Group(int offset, int entryLength)
    {
    }

    /**
     * One message.
     *
     * @param name        of the message.
     * @param templateId  of the message.
     * @param blockLength bytes before the first group.
     * @param values      of the block and of the groups' entries.
     * @param groups      after the block.
     */
    record Message(String name, int templateId, int blockLength, List<Value> values, List<Group> groups)
    {
        int length()
        {
            return blockLength + groups.stream().mapToInt((group) -> GROUP_HEADER_LENGTH + group.entryLength()).sum();
        }
    }

    private final Map<String, String> rules = new TreeMap<>();
    private final List<Message> messages = new ArrayList<>();
    private final Ir ir;

    private SchemaLayout(final Ir ir)
    {
        this.ir = ir;
        rules.put("schema", "id " + ir.id() + ", package " + ir.applicableNamespace() + ", " + ir.byteOrder());
        ir.headerStructure().tokens().stream()
            .filter((token) -> Signal.ENCODING == token.signal())
            .forEach((token) -> rules.put("header." + token.name(), place(token, token.offset())));
        for (final List<Token> tokens : ir.messages())
        {
            messages.add(readMessage(tokens));
        }
    }

    static SchemaLayout read(final Path file) throws Exception
    {
        final ParserOptions options =
            ParserOptions.builder().xIncludeAware(true).stopOnError(true).warningsFatal(true).build();
        return new SchemaLayout(
            new IrGenerator().generate(XmlSchemaParser.parse(new InputSource(file.toUri().toString()), options)));
    }

    int schemaId()
    {
        return ir.id();
    }

    int version()
    {
        return ir.version();
    }

    String packageName()
    {
        return ir.applicableNamespace();
    }

    List<Message> messages()
    {
        return messages;
    }

    /** Each message, value and enum code, with everything about it that programs depend on. */
    Map<String, String> rules()
    {
        return rules;
    }

    private Message readMessage(final List<Token> tokens)
    {
        final Token begin = tokens.get(0);
        final Message message = new Message(
            begin.name(), begin.id(), begin.encodedLength(), new ArrayList<>(), new ArrayList<>());
        rules.put(begin.name(), "template " + begin.id());

        String group = "";
        int base = 0;
        Token field = null;
        Token composite = null;
        for (int i = 0; i < tokens.size(); i++)
        {
            final Token token = tokens.get(i);
            switch (token.signal())
            {
                case BEGIN_GROUP ->
                {
                    rules.put(begin.name() + '.' + token.name(), "group " + token.id());
                    group = token.name() + '.';
                    base = message.length() + GROUP_HEADER_LENGTH;
                    message.groups().add(new Group(message.length(), token.encodedLength()));
                    // The group's own header follows, which is the same for all.
                    i += tokens.get(i + 1).componentTokenCount();
                }
                case BEGIN_VAR_DATA ->
                {
                    // Its bytes follow the block, whose length is in the header, so only their prefix must stay.
                    rules.put(begin.name() + '.' + token.name(), "data " + token.id() + place(tokens.get(i + 2), 0));
                    i += token.componentTokenCount() - 1;
                }
                case BEGIN_FIELD -> field = token;
                case BEGIN_COMPOSITE -> composite = token;
                case END_COMPOSITE -> composite = null;
                case BEGIN_ENUM, ENCODING ->
                {
                    final int offset = base + token.offset() + (null == composite ? 0 : composite.offset());
                    final String path = group + field.name() + (null == composite ? "" : '.' + token.name());
                    final Map<Long, String> codes = readCodes(tokens, i);
                    message.values().add(
                        new Value(path, offset, token.encoding().primitiveType(), token.arrayLength(), codes));
                    rules.put(begin.name() + '.' + path, "field " + field.id() + place(token, offset - base));
                }
                case BEGIN_SET -> rules.put(begin.name() + '.' + group + field.name() + '.' + token.name(),
                    "set" + place(token, token.offset() + (null == composite ? 0 : composite.offset())));
                case CHOICE -> rules.put(field.name() + " has " + token.name(), "bit " + token.encoding().constValue());
                case BEGIN_MESSAGE, END_MESSAGE, END_FIELD, VALID_VALUE, END_ENUM, END_GROUP, END_SET ->
                {
                }
                default -> throw new IllegalStateException("unexpected " + token);
            }
        }
        return message;
    }

    private Map<Long, String> readCodes(final List<Token> tokens, final int index)
    {
        final Map<Long, String> codes = new TreeMap<>();
        for (int i = index + 1; Signal.VALID_VALUE == tokens.get(i).signal(); i++)
        {
            final long code = tokens.get(i).encoding().constValue().longValue();
            codes.put(code, tokens.get(i).name());
            rules.put(tokens.get(index).name() + ' ' + tokens.get(i).name(), "code " + code);
        }
        return codes;
    }

    private static String place(final Token token, final int offset)
    {
        return " at " + offset + ", " + token.encoding().primitiveType() + " x " + token.arrayLength() +
            ", null is " + token.encoding().applicableNullValue() +
            (Signal.BEGIN_ENUM == token.signal() ? ", enum " + token.name() : "");
    }
}
