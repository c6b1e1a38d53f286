package io.lockstep.gateway.fix;

import io.lockstep.gateway.fix.FixDictionary.Field;
import io.lockstep.gateway.fix.FixDictionary.Layout;
import io.lockstep.gateway.fix.FixDictionary.Member;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds the message of one frame, with its repeating groups, and validates it by the dictionary. A field that the
 * dictionary lacks is rejected, because ignoring it could execute an order that the client did not mean.
 */
final class MessageParser
{
    private final int[] tags;
    private final String[] values;
    private int index;

    private MessageParser(final Frame frame)
    {
        tags = frame.tags();
        values = frame.values();
    }

    /** Throws a {@link FixRejectException} for the first fault. */
    static FixMessage parse(final Frame frame, final FixDictionary dictionary)
    {
        final Layout body = dictionary.message(frame.type());
        if (null == body)
        {
            throw new FixRejectException(
                SessionRejectReason.INVALID_MSG_TYPE, Tags.MSG_TYPE, "MsgType(35): there is no " + frame.type());
        }
        return new MessageParser(frame).readMessage(dictionary, body);
    }

    private FixMessage readMessage(final FixDictionary dictionary, final Layout body)
    {
        final Layout header = dictionary.header();
        final FixMessage message = new FixMessage();
        boolean isInBody = false;
        while (index < tags.length)
        {
            final int tag = tags[index];
            final Member ofHeader = header.byTag().get(tag);
            final Member member = null == ofHeader ? body.byTag().get(tag) : ofHeader;
            if (null == member)
            {
                throw tag > 0 ?
                    new FixRejectException(dictionary.isDefined(tag) ?
                        SessionRejectReason.TAG_NOT_DEFINED_FOR_MESSAGE : SessionRejectReason.UNDEFINED_TAG, tag,
                        "tag " + tag + ": is not a field of " + body.name()) :
                    new FixRejectException(SessionRejectReason.INVALID_TAG_NUMBER, tag,
                        "a tag must be a number above 0");
            }
            if (message.has(tag))
            {
                throw fault(SessionRejectReason.TAG_APPEARS_MORE_THAN_ONCE, member, "appears more than once");
            }
            // RecvWindow is exempt, because an engine with the standard dictionary treats it as a body field.
            if (isInBody && null != ofHeader && Tags.RECV_WINDOW != tag)
            {
                throw fault(SessionRejectReason.TAG_OUT_OF_ORDER, member, "must come before the body");
            }
            isInBody |= null == ofHeader;
            read(member, message);
        }
        requireAll(header, message);
        requireAll(body, message);
        return message;
    }

    private void read(final Member member, final FixFields fields)
    {
        final Field field = member.field();
        final String value = values[index++];
        if (value.isEmpty())
        {
            throw fault(SessionRejectReason.TAG_WITHOUT_VALUE, member, "must not be empty");
        }
        if (!field.format().accepts(value))
        {
            throw fault(
                SessionRejectReason.INCORRECT_DATA_FORMAT, member,
                "must be " + field.format().wording() + ", not " + value);
        }
        if (!field.values().isEmpty() && !field.values().contains(value))
        {
            throw fault(
                SessionRejectReason.VALUE_IS_INCORRECT, member,
                "must be one of " + String.join(", ", field.values()) + "; not " + value);
        }
        fields.put(field.tag(), value);
        if (null != member.entry())
        {
            fields.putGroup(field.tag(), readGroup(member, fields.requiredLong(field.tag())));
        }
    }

    /** Only the first field of an entry has a fixed place, as in Binance's own examples. */
    private List<FixFields> readGroup(final Member counter, final long count)
    {
        final Layout layout = counter.entry();
        final Field first = layout.members().get(0).field();
        final List<FixFields> entries = new ArrayList<>();
        FixFields entry = null;
        while (index < tags.length && layout.byTag().containsKey(tags[index]))
        {
            final Member member = layout.byTag().get(tags[index]);
            if (first.tag() == tags[index])
            {
                entry = new FixFields();
                entries.add(entry);
            }
            else if (null == entry || entry.has(tags[index]))
            {
                throw fault(
                    SessionRejectReason.GROUP_FIELDS_OUT_OF_ORDER, member,
                    "each entry of " + counter.field().label() + " must begin with " + first.label());
            }
            read(member, entry);
        }
        if (count != entries.size())
        {
            throw fault(
                SessionRejectReason.INCORRECT_GROUP_COUNT, counter,
                "is " + count + ", but the group has " + entries.size());
        }
        entries.forEach((each) -> requireAll(layout, each));
        return entries;
    }

    private static void requireAll(final Layout layout, final FixFields fields)
    {
        for (final Member member : layout.members())
        {
            if (member.isRequired() && !fields.has(member.field().tag()))
            {
                throw fault(SessionRejectReason.REQUIRED_TAG_MISSING, member, "is required");
            }
        }
    }

    private static FixRejectException fault(final SessionRejectReason reason, final Member member, final String text)
    {
        return new FixRejectException(reason, member.field().tag(), member.field().label() + ": " + text);
    }
}
