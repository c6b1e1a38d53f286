package io.lockstep.service;

import io.lockstep.sbe.client.CommandBatchDecoder;
import io.lockstep.sbe.client.ProvenCommandDecoder;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import io.lockstep.settings.testing.ManualTable;
import io.lockstep.settings.testing.SchemaElement;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import static io.lockstep.settings.testing.ManualTable.row;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Generates the manual's tables of SBE messages, and checks that each command has its order of checks. */
class CommandTablesTest
{
    private static final Path PAGE = Path.of("docs", "api", "sbe.md");
    private static final List<SchemaElement> MESSAGES = SchemaElement.read("client-protocol.xml").messages();
    private static final long ACCOUNT_ID = 7;

    @Test
    void shouldListEveryCommandWithItsRoles() throws IOException
    {
        for (final boolean isOfTraders : List.of(true, false))
        {
            ManualTable.assertShows(PAGE, isOfTraders ? "commands of traders" : "other commands",
                List.of("template", "command", "effect and reply", "roles", "copy rule"),
                commands().filter((command) -> isOfTraders == isAllowed(command, Role.TRADER)).map((command) ->
                row(command.id(), command.name(), command.description(), roles(command), copyRule(command))));
        }
    }

    @Test
    void shouldListEveryEnvelope() throws IOException
    {
        ManualTable.assertShows(PAGE, "envelopes", List.of("template", "envelope", "carries"),
            MESSAGES.stream().filter(CommandTablesTest::isEnvelope).map(CommandTablesTest::described));
    }

    @Test
    void shouldListEveryReply() throws IOException
    {
        ManualTable.assertShows(PAGE, "replies", List.of("template", "message", "meaning"),
            MESSAGES.stream().filter((message) -> null == CommandKind.of(message.id()) && !isEnvelope(message))
            .map(CommandTablesTest::described));
    }

    @Test
    void shouldListTheChecksOfEveryCommand() throws IOException
    {
        final String text = Files.readString(ManualTable.find(PAGE.resolveSibling("rejects.md")));
        final List<String> listed = text.substring(text.indexOf("## Order of checks")).lines()
            .filter((line) -> line.startsWith("| "))
            .flatMap((line) -> Stream.of(line.split("\\|")[1].split("\\W+"))).toList();
        // NewOrder has a table of its own.
        assertEquals(
            List.of("NewOrder"), commands().map(SchemaElement::name).filter((name) -> !listed.contains(name)).toList(),
            "missing in the order of checks of rejects.md");
    }

    private static Stream<SchemaElement> commands()
    {
        return MESSAGES.stream().filter((message) -> null != CommandKind.of(message.id()) && !isEnvelope(message));
    }

    /** The proof and the batch are unwrapped before a command's kind is looked up, so they have none. */
    private static boolean isEnvelope(final SchemaElement message)
    {
        final CommandKind kind = CommandKind.of(message.id());
        return null != kind ? kind.isEnvelope() :
            ProvenCommandDecoder.TEMPLATE_ID == message.id() || CommandBatchDecoder.TEMPLATE_ID == message.id();
    }

    private static boolean isAllowed(final SchemaElement command, final Role role)
    {
        // CANCEL_ON_DISCONNECT is an option of a TRADER, and no principal can have it alone.
        return Role.CANCEL_ON_DISCONNECT != role &&
            CommandKind.of(command.id()).isAllowed(Principal.of("id", role.name(), "" + ACCOUNT_ID), ACCOUNT_ID);
    }

    private static String roles(final SchemaElement command)
    {
        return Stream.of(Role.values()).filter((role) -> isAllowed(command, role)).map(Role::name)
            .collect(joining(", "));
    }

    private static String copyRule(final SchemaElement command)
    {
        return CommandKind.of(command.id()).deduplication.scope().name().toLowerCase(Locale.ROOT);
    }

    private static String described(final SchemaElement message)
    {
        return row(message.id(), message.name(), message.description());
    }
}
