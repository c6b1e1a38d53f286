package io.lockstep.deploy.chaos.topology;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How {@code chaos installed} runs the operating commands, and which of them the manual names. Stateless. */
final class OperatingCommands
{
    /** The pages that an operator follows in an emergency, below the manual's folder. */
    static final List<String> PAGES = List.of("operating/runbook.md", "reference/alerts.md");

    /** Each command is undone by a later one. The account is one of the smoke test's. */
    private static final String SCRIPT = """
        node0   | status                                         | 0 | node2
        node0   | preflight                                      | 0 | node.properties
        gateway | logs gateway --lines 100000                    | 0 | "level"
        gateway | admin site                                     | 0 | fenced
        gateway | admin feature-level                            | 0 |
        gateway | admin halt --reason drill                      | 0 |
        gateway | admin resume --reason drill                    | 0 |
        node1   | halt                                           | 0 |
        gateway | resume                                         | 0 | back in their earlier states
        gateway | admin close --reason drill                     | 0 |
        gateway | admin open --reason drill                      | 0 |
        node2   | close                                          | 0 | the exchange is closed
        bridge  | open                                           | 0 | the exchange is open
        gateway | admin freeze 9007199254740990 --reason drill   | 0 |
        gateway | admin unfreeze 9007199254740990 --reason drill | 0 |
        gateway | admin lift-fence --reason drill                | 0 |
        gateway | admin set-fence --reason drill                 | 0 |
        gateway | admin set-lag-limit --max-lag-seconds 0        | 0 |
        gateway | admin set-transfer-capacity --max-transfers 4000000 | 0 |
        bridge  | settlement pause cql --reason drill            | 0 | cql: PAUSED drill
        bridge  | settlement resume cql --shard 1                | 0 | cql: RUNNING
        bridge  | settlement rebuild-topic reference.data --yes  | 0 | kafka: RUNNING
        node2   | snapshot --timeout 240                         | 0 | has a new snapshot
        node0   | node move-leader                               | 0 | the leader moved
        node1   | node start 1                                   | 0 | node1 is ready
        node0   | backup --keep 1 /var/lib/lockstep/backups      | 0 |
        gateway | smoke                                          | 0 | PASSED
        bridge  | verify                                         | 0 | cql balances
        bridge  | cql "SELECT * FROM trading.settled_trades"     | 0 | buyer_user_id
        bridge  | topic balance.events --count 1                 | 0 | (1 record
        bridge  | export trades                                  | 0 | trades-
        bridge  | prove-liabilities                              | 0 |
        bridge  | loss status                                    | 4 |
        bridge  | archive check                                  | 2 | events.archive.dir
        """;
    /** These end or replace the exchange. {@link RunbookRunner}, the faults and the installation run them. */
    private static final List<String> RUN_ELSEWHERE =
        List.of("restore", "promote", "cluster init", "cluster apply", "cluster replace", "cluster rotate");
    private static final Pattern NAMED = Pattern.compile("[`\"](?:sudo )?lockstep ([a-z][a-z-]*(?: [a-z][a-z-]*)*)");

    /**
     * @param process on whose host it runs.
     * @param output what it must print, among other things.
     */
    record Step(String process, String command, int exitCode, String output)
    {
        /** What it must print on the operator's machine, which reaches all hosts and both stores. */
        Step withDir()
        {
            return new Step(process, command, exitCode, switch (command)
            {
                case "preflight" -> "every host has passed";
                case "smoke" -> " in Kafka = ";
                default -> output;
            });
        }
    }

    private OperatingCommands()
    {
    }

    static List<Step> steps()
    {
        return SCRIPT.lines().map((line) -> line.split("\\|", -1)).map((cells) -> new Step(
            cells[0].strip(), cells[1].strip(), Integer.parseInt(cells[2].strip()), cells[3].strip())).toList();
    }

    /** The commands that a page names, without their options and placeholders. */
    static List<String> namedIn(final String page)
    {
        return NAMED.matcher(page).results().map((match) -> match.group(1)).distinct().toList();
    }

    /** The commands that a page names, and that nothing runs. */
    static List<String> missingFor(final String page)
    {
        return namedIn(page).stream().filter((named) ->
            Stream.concat(steps().stream().map(Step::command), RUN_ELSEWHERE.stream())
            .noneMatch((command) -> (command + " ").startsWith(named + " "))).toList();
    }
}
