package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixFields;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.sbe.order.OrderField;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Packs the fields that a client wants back into its order's memo. The exchange keeps that, so every gateway can echo
 * them. Each field is its index in {@link #TAGS} as one control character, followed by its value. Stateless.
 */
final class EchoCodec
{
    private static final int SENDER_SUB_ID = 50;
    private static final int TARGET_SUB_ID = 57;
    private static final int NO_PARTY_IDS = 453;
    private static final int NO_PARTY_SUB_IDS = 802;
    /** Stored orders refer to these tags by index, so do not reorder them. */
    private static final int[] TAGS = {SENDER_SUB_ID, OrderTags.ACCOUNT, 526, 448, 447, 452, 523, 803};
    private static final char UNDECODABLE = 0xFFFD;
    private static final char PARTY = 3;
    private static final char SUB_PARTY = 6;
    /**
     * The format of a memo that may be echoed. An SBE client may send any bytes as a memo, and those must not make a
     * FIX report invalid.
     */
    private static final Pattern MEMO = Pattern.compile(
        "(\0T)?(\1T)?(\2T)?(\3T(\4[ -~])?(\5N)?(\6T(\7N)?)*)*".replace("T", "\\P{Cc}+").replace("N", "-?[0-9]{1,9}"));
    private static final Pattern FIELD = Pattern.compile("\\p{Cc}\\P{Cc}+");

    private EchoCodec()
    {
    }

    /**
     * Whether the session has asked for echoed fields. They are opt-in, because an earlier release's dictionary does
     * not allow them in a report.
     */
    static boolean isOn(final FixSession session)
    {
        return session.logon().isSet(OrderTags.ECHO_FIELDS);
    }

    /** Throws if the fields cannot be kept. A replacement with an empty memo keeps the old one. */
    static byte[] memoOf(final FixMessage order)
    {
        final String text = pack(order, true);
        // Keep the old memo if the replacement has only SenderSubID. Engines add that to every message, so it says
        // nothing about the order.
        if ("G".equals(order.type()) && order.has(SENDER_SUB_ID) && FIELD.matcher(text).matches())
        {
            return new byte[0];
        }
        for (final Matcher field = FIELD.matcher(text); field.find(); )
        {
            if (field.group().indexOf(UNDECODABLE) >= 0)
            {
                final int tag = TAGS[text.charAt(field.start())];
                throw FixRejectException.invalid(tag, tag + ": must be UTF-8, not " + field.group().substring(1));
            }
        }
        final byte[] memo = text.getBytes(StandardCharsets.UTF_8);
        if (memo.length > OrderField.MEMO_SIZE.maxValue)
        {
            throw FixRejectException.invalid(order.has(NO_PARTY_IDS) ? NO_PARTY_IDS : TAGS[text.charAt(0)],
                "the values of 1, 50, 526 and Parties, with one more byte each, must take at most " +
                OrderField.MEMO_SIZE.maxValue + " bytes, not " + memo.length);
        }
        if (!MEMO.matcher(text).matches())
        {
            throw FixRejectException.invalid(
                NO_PARTY_IDS, "Parties: 447 must be an ASCII character, and 452 and 803 must have at most 9 digits");
        }
        return memo;
    }

    /**
     * Adds an order's echoed fields to a message. The message must still be empty, because the first field belongs to
     * the header.
     */
    static FixWriter write(final FixWriter message, final byte[] memo)
    {
        final String text = new String(memo, StandardCharsets.UTF_8);
        return MEMO.matcher(text).matches() ? unpack(message, text) : message;
    }

    /** Adds a request's own fields to an empty reply. Only an ExecutionReport can have Parties. */
    static FixWriter write(final FixWriter reply, final FixFields request)
    {
        return unpack(reply, pack(request, "8".equals(reply.type())));
    }

    private static String pack(final FixFields request, final boolean withParties)
    {
        final StringBuilder text = new StringBuilder();
        append(text, request, 0, PARTY);
        for (final FixFields party : withParties ? request.group(NO_PARTY_IDS) : List.<FixFields>of())
        {
            append(text, party, PARTY, SUB_PARTY);
            party.group(NO_PARTY_SUB_IDS).forEach((sub) -> append(text, sub, SUB_PARTY, TAGS.length));
        }
        return text.toString();
    }

    private static void append(final StringBuilder text, final FixFields fields, final int from, final int to)
    {
        for (int i = from; i < to; i++)
        {
            if (fields.has(TAGS[i]))
            {
                text.append((char)i);
                fields.required(TAGS[i]).chars().forEach((c) -> text.append(Character.isISOControl(c) ? '?' : (char)c));
            }
        }
    }

    private static FixWriter unpack(final FixWriter message, final String text)
    {
        char previous = 0;
        for (final Matcher field = FIELD.matcher(text); field.find(); )
        {
            final char index = text.charAt(field.start());
            if (PARTY == index && previous < PARTY)
            {
                message.add(NO_PARTY_IDS, text.chars().filter((c) -> PARTY == c).count());
            }
            else if (SUB_PARTY == index && previous < SUB_PARTY)
            {
                message.add(NO_PARTY_SUB_IDS, text.chars().skip(field.start())
                    .takeWhile((c) -> PARTY != c).filter((c) -> SUB_PARTY == c).count());
            }
            message.add(SENDER_SUB_ID == TAGS[index] ? TARGET_SUB_ID : TAGS[index], field.group().substring(1));
            previous = index;
        }
        return message;
    }
}
