package io.lockstep.sbe;

import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Enforces decision 12: a new command field goes into an envelope, and does not get a copy of the
 * message.
 */
class CommandCopiesTest
{
    /** Released before the rule. This list must not grow. */
    private static final Set<String> RELEASED_COPIES =
        Set.of("NewOrderAgain", "NewLinkedOrders", "AmendAndRenameOrder", "GenesisAtLevel");

    /** These need the fields of another command, but are not variants of it. */
    private static final Set<String> DISTINCT_OPERATIONS = Set.of(
        "ReplaceOrder", "AmendOrderQuantity", "MoveOrder", "Withdraw", "HoldWithdrawal", "Transfer", "AdjustBalance",
        "UpdateAccount", "CreateInstrument", "ReplaceQuotes", "CompleteWithdrawal", "Deposit", "StandbyAck");

    private static final Set<String> COMMON_FIELDS = Set.of("correlationId", "accountId", "assetId");

    private record Command(String name, int templateId, Set<String> fields)
    {
        /** Whether this has all fields of the other, and they are at least half of its own. */
        boolean copies(final Command other)
        {
            final boolean isLater = fields.size() > other.fields.size() || templateId > other.templateId;
            return isLater && fields.containsAll(other.fields) && 2 * other.fields.size() >= fields.size() &&
                !COMMON_FIELDS.containsAll(other.fields);
        }
    }

    @Test
    void shouldHaveNoNewCopyOfACommand() throws Exception
    {
        final Map<String, Set<String>> copies = originalsByCopy(commands());
        copies.keySet().removeAll(RELEASED_COPIES);
        copies.keySet().removeAll(DISTINCT_OPERATIONS);

        assertEquals(Map.of(), copies, "put the new fields into an envelope; see " +
            "docs/internals/decisions/0012-new-fields-in-envelopes.md");
    }

    @Test
    void shouldNeedEveryException() throws Exception
    {
        final Set<String> unneeded = new TreeSet<>(RELEASED_COPIES);
        unneeded.addAll(DISTINCT_OPERATIONS);
        unneeded.removeAll(originalsByCopy(commands()).keySet());

        assertEquals(Set.of(), unneeded);
    }

    @Test
    void shouldDetectACopyWithOneMoreField() throws Exception
    {
        final List<Command> commands = commands();
        final Set<String> fields = new HashSet<>(Set.of("note"));
        commands.stream().filter((command) -> "MassCancel".equals(command.name()))
            .forEach((command) -> fields.addAll(command.fields()));
        commands.add(new Command("MassCancelWithNote", 39, fields));

        assertEquals(Set.of("MassCancel"), originalsByCopy(commands).get("MassCancelWithNote"));
    }

    private static Map<String, Set<String>> originalsByCopy(final List<Command> commands)
    {
        final Map<String, Set<String>> originals = new TreeMap<>();
        for (final Command command : commands)
        {
            commands.stream().filter(command::copies).forEach(
                (original) -> originals.computeIfAbsent(command.name(), (name) -> new TreeSet<>()).add(original.name));
        }
        return originals;
    }

    private static List<Command> commands() throws Exception
    {
        final Element schema = DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(Path.of("src", "main", "resources", "client-protocol.xml").toFile()).getDocumentElement();
        final List<Command> commands = new ArrayList<>();
        for (final Element message : elements(schema, "sbe:message"))
        {
            final String name = message.getAttribute("name");
            if (!name.endsWith("Report") && !name.endsWith("Result") && !name.startsWith("Reply"))
            {
                final Set<String> fields = new HashSet<>();
                elements(message, "field").forEach((field) -> fields.add(field.getAttribute("name")));
                fields.remove("reserved");
                commands.add(new Command(name, Integer.parseInt(message.getAttribute("id")), fields));
            }
        }
        return commands;
    }

    private static List<Element> elements(final Element parent, final String tag)
    {
        final NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj((i) -> (Element)nodes.item(i)).toList();
    }
}
