package io.lockstep.service;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import io.lockstep.settings.testing.ManualTable;
import io.lockstep.settings.testing.SchemaElement;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static io.lockstep.settings.testing.ManualTable.row;
import static java.util.stream.Collectors.joining;

/** Generates the manual's tables of events and feed messages from their schemas. */
class StreamTablesTest
{
    private static final Path EVENTS_PAGE = Path.of("docs", "api", "events.md");
    private static final Path FEED_PAGE = Path.of("docs", "api", "feed.md");
    private static final List<SchemaElement> EVENTS = SchemaElement.read("event-protocol.xml").messages();
    private static final SchemaElement FEED = SchemaElement.read("feed-protocol.xml");

    @Test
    void shouldListEveryEvent() throws IOException
    {
        ManualTable.assertShows(EVENTS_PAGE, "events", List.of("id", "event", "meaning"),
            EVENTS.stream().map((event) -> row(event.id(), event.name(), event.description())));
    }

    @Test
    void shouldListEveryBalanceLeg() throws IOException
    {
        ManualTable.assertShows(EVENTS_PAGE, "balance legs", List.of("event", "leg", "meaning"),
            eventFields((field) -> "BalanceLeg".equals(field.type())));
    }

    @Test
    void shouldListEveryAppendedField() throws IOException
    {
        ManualTable.assertShows(EVENTS_PAGE, "appended fields", List.of("event", "field", "meaning"),
            eventFields((field) -> field.xml().hasAttribute("sinceVersion")));
    }

    @Test
    void shouldListTheFieldsOfAPacket() throws IOException
    {
        ManualTable.assertShows(FEED_PAGE, "fields of a packet",
            List.of("offset in the packet", "FeedPacket", "bytes", "meaning"),
            FEED.messages().stream().filter(StreamTablesTest::isPacket).flatMap((packet) -> packet.fields().stream()
            .map((field) -> row(MessageHeaderDecoder.ENCODED_LENGTH + encoding(packet, field, "Offset"),
            '`' + field.name() + '`', encoding(packet, field, "Length"), field.description()))));
    }

    @Test
    void shouldListEveryFeedMessage() throws IOException
    {
        ManualTable.assertShows(FEED_PAGE, "messages", List.of("id", "message", "meaning", "fields: offset + bytes"),
            FEED.messages().stream().filter((message) -> !isPacket(message))
            .map((message) -> row(message.id(), message.name(), message.description(), layout(message))));
    }

    @Test
    void shouldListTheCodesOfEveryEnumOfTheFeed() throws IOException
    {
        ManualTable.assertShows(FEED_PAGE, "codes", List.of("field", "codes"),
            FEED.fields().stream().filter((field) -> !FEED.valuesOf(field.type()).isEmpty())
            .map((field) -> row('`' + field.name() + '`', codes(field))).distinct());
    }

    private static Stream<String> eventFields(final Predicate<SchemaElement> isListed)
    {
        return EVENTS.stream().flatMap((event) -> event.fields().stream().filter(isListed)
            .map((field) -> row(event.name(), '`' + field.name() + '`', field.description())));
    }

    private static boolean isPacket(final SchemaElement message)
    {
        return FeedPacketDecoder.TEMPLATE_ID == message.id();
    }

    private static String codes(final SchemaElement field)
    {
        return FEED.valuesOf(field.type()).stream().map((value) -> value.id() + " " + value.name())
            .collect(joining(", "));
    }

    private static String layout(final SchemaElement message)
    {
        return message.fields().stream().map((field) -> '`' + field.name() + "` " +
            encoding(message, field, "Offset") + '+' + encoding(message, field, "Length")).collect(joining(", "));
    }

    /** A field's {@code Offset} or {@code Length} in bytes, as the generated decoder has it. */
    private static int encoding(final SchemaElement message, final SchemaElement field, final String property)
    {
        try
        {
            return (int)Class.forName(FeedPacketDecoder.class.getPackageName() + '.' + message.name() + "Decoder")
                .getMethod(field.name() + "Encoding" + property).invoke(null);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new AssertionError(ex);
        }
    }
}
