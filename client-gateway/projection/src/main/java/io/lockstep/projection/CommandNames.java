package io.lockstep.projection;

import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.CreateAccountDecoder;
import io.lockstep.sbe.client.SetMakerProtectionDecoder;
import io.lockstep.util.UncheckedIo;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Maps SBE template ids to message names, as read from the client protocol's schema. */
public final class CommandNames
{
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"");
    /** The replies, queries and envelopes among the messages that follow order entry in the schema. */
    private static final Pattern UNAUDITED =
        Pattern.compile(".*(Report|Ack|AckRequest|Query|Command)|RejectRequest|OrderOptions|ChangeListenKey");
    private static final Set<Integer> AUDITED_OF_TRADERS = Set.of(
        CancelOrderDecoder.TEMPLATE_ID, CancelAllAfterDecoder.TEMPLATE_ID, SetMakerProtectionDecoder.TEMPLATE_ID);
    private static final Map<Integer, String> BY_TEMPLATE_ID = read();

    private CommandNames()
    {
    }

    public static String of(final int templateId)
    {
        return BY_TEMPLATE_ID.getOrDefault(templateId, Integer.toString(templateId));
    }

    /** Whether a message has this name. */
    public static boolean has(final String name)
    {
        return BY_TEMPLATE_ID.containsValue(name);
    }

    /** The commands that the audit trail can name, in alphabetical order. */
    public static List<String> audited()
    {
        return BY_TEMPLATE_ID.entrySet().stream()
            .filter((message) -> AUDITED_OF_TRADERS.contains(message.getKey()) ||
            message.getKey() >= CreateAccountDecoder.TEMPLATE_ID && !UNAUDITED.matcher(message.getValue()).matches())
            .map(Map.Entry::getValue).sorted().toList();
    }

    private static Map<Integer, String> read()
    {
        return MESSAGE.matcher(UncheckedIo.resource(AttributedCommandDecoder.class, "/client-protocol.xml")).results()
            .collect(Collectors.toMap((match) -> Integer.valueOf(match.group(2)), (match) -> match.group(1)));
    }
}
