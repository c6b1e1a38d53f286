package io.lockstep.service;

import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Checks the command tables of the manual against the code. */
class CommandTablesTest
{
    private static final Path API = Path.of(System.getProperty("basedir", "")).resolve("../docs/api");
    private static final List<CommandKind> COMMANDS =
        Stream.of(CommandKind.values()).filter((kind) -> !kind.isEnvelope()).toList();

    /** The cells of the table rows from a heading on. */
    private static List<String[]> rows(final String page, final String heading) throws IOException
    {
        final String text = Files.readString(API.resolve(page));
        return text.substring(text.indexOf(heading)).lines().filter((line) -> line.startsWith("| "))
            .map((line) -> line.substring(2).split(" \\| ")).toList();
    }

    private static String messageName(final CommandKind kind)
    {
        return Stream.of(kind.name().split("_"))
            .map((word) -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT)).collect(Collectors.joining());
    }

    /** Whether a cell such as {@code 20–23, 26} has the number. */
    private static boolean hasNumber(final String cell, final int number)
    {
        return Pattern.compile("(\\d+)(?:(?:–| to )(\\d+))?").matcher(cell).results().anyMatch((range) ->
            number >= Integer.parseInt(range.group(1)) &&
            number <= Integer.parseInt(range.group(null == range.group(2) ? 1 : 2)));
    }

    private static boolean hasWord(final String cell, final String word)
    {
        return List.of(cell.split("\\W+")).contains(word);
    }

    @Test
    void shouldListEveryCommandUnderItsTemplateId() throws IOException
    {
        final List<String[]> rows = rows("sbe.md", "## Commands");
        assertEquals(List.of(), Stream.of(CommandKind.values()).filter((kind) -> rows.stream().noneMatch((row) ->
            hasNumber(row[0], kind.templateId) && (kind.isEnvelope() || hasWord(row[1], messageName(kind))))).toList(),
            "missing in the commands of sbe.md");
    }

    @Test
    void shouldListTheCommandsOfEveryRole() throws IOException
    {
        final List<String[]> rows = rows("sbe.md", "**Authorisation.**");
        for (final Role role : List.of(Role.TRADER, Role.GATEWAY, Role.CASHIER, Role.ADMIN, Role.BRIDGE))
        {
            final Principal principal = Principal.of("id", role.name(), Role.TRADER == role ? "7" : "");
            final String cells = rows.stream().filter((row) -> role.name().equals(row[0]))
                .map((row) -> row[1].replace("those of TRADER", rows.get(1)[1])).findFirst().orElseThrow();
            assertEquals(
                COMMANDS.stream().filter((kind) -> kind.isAllowed(principal, 7)).toList(),
                COMMANDS.stream().filter((kind) -> hasWord(cells, messageName(kind))).toList(), role + " in sbe.md");
        }
    }

    @Test
    void shouldListTheChecksOfEveryCommand() throws IOException
    {
        final List<String[]> rows = rows("rejects.md", "## Order of checks");
        // NewOrder has a table of its own.
        assertEquals(List.of(CommandKind.NEW_ORDER), COMMANDS.stream()
            .filter((kind) -> rows.stream().noneMatch((row) -> hasWord(row[0], messageName(kind)))).toList(),
            "missing in the order of checks of rejects.md");
    }

    @Test
    void shouldListEveryRejectCodeUnderItsNumber() throws IOException
    {
        final List<String[]> rows = rows("rejects.md", "## Codes");
        assertEquals(List.of(RejectCode.NONE), Stream.of(RejectCode.values())
            .filter((code) -> code.compareTo(RejectCode.NON_REPRESENTABLE) < 0)
            .filter((code) ->
                rows.stream().noneMatch((row) -> hasNumber(row[0], code.value()) && hasWord(row[1], code.name())))
            .toList(), "missing in the codes of rejects.md");
    }
}
