package io.lockstep.deploy.command.admin;

import io.lockstep.deploy.hosts.Release;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.feature.Feature;
import io.lockstep.json.Json;
import io.lockstep.sbe.FeatureLevel;

import java.io.PrintWriter;
import java.util.List;

/**
 * Reports which program releases a feature level needs, and rejects raising the level if a node would then diverge.
 * Stateless.
 */
final class FeatureLevelGuard
{
    /** The first release whose client knows every event of a level, by level. */
    private static final List<String> CONSUMERS =
        List.of("0.1.0", "0.3.0", "0.3.0", "0.3.0", "0.4.0", "0.4.0", "0.6.0", "0.6.0", "0.6.0", "0.6.0");
    /** The latest level assumed for a node that reports none. Nodes report it from release 0.7.0 on. */
    private static final int LATEST_OF_EARLIER_NODES = 7;

    private FeatureLevelGuard()
    {
    }

    /**
     * @param given the level as it was typed; null for the latest.
     * @param processes of the exchange; none if they are not known.
     * @throws CommandFailure if a node does not know the level.
     */
    static void check(final String given, final List<SystemStatus.Entry> processes, final PrintWriter err)
    {
        final int level = null == given ? FeatureLevel.LATEST :
            given.matches("\\d{1,9}") ? Integer.parseInt(given) : -1;
        if (!FeatureLevel.isKnown(level))
        {
            throw new CommandFailure("LEVEL: must be 0 to " + FeatureLevel.LATEST + " with this release, not " + given);
        }
        err.println("Feature level " + level + " cannot be undone. Upgrade these programs before you raise it:");
        err.println("  to " + Release.firstWith(level).version() +
            " or later: nodes, standbys, gateways, feeds and bridges");
        err.println("  to the client of " + CONSUMERS.get(level) +
            " or later: your consumers of the event stream, the event archive and engine.outputs");

        final List<SystemStatus.Entry> nodes =
            processes.stream().filter((process) -> process.name().startsWith(Role.NODE.word())).toList();
        final long lowestLevel = nodes.stream().filter((node) -> !node.page().isEmpty())
            .mapToLong(FeatureLevelGuard::levelOf).min().orElse(0);
        ChangedAnswers.print(lowestLevel, level, err);
        if (Feature.DISTINCT_HASHES.isOn(level) && lowestLevel < Feature.DISTINCT_HASHES.level())
        {
            err.println("Where approvals are in use, the raise revokes each ADMIN or CASHIER key whose name has the " +
                "same hash as another key's. See docs/operating/upgrade.md#staff-keys-at-level-9");
        }
        if (nodes.isEmpty())
        {
            err.println("The nodes were not checked. With the --dir of the exchange, they are.");
        }
        nodes.stream().mapToLong(FeatureLevelGuard::levelOf)
            .filter((current) -> current > level).max()
            .ifPresent((current) -> err.println("The exchange stays at its higher level " + current + "."));
        nodes.stream().filter((node) -> node.page().isEmpty())
            .forEach((node) -> err.println(node.name() + " does not answer. Upgrade it before it starts again."));
        err.flush();

        final List<String> earlier = nodes.stream()
            .filter((node) -> !node.page().isEmpty() && latestLevelOf(node) < level)
            .map((node) -> node.name() + " knows levels up to " + latestLevelOf(node)).toList();
        if (!earlier.isEmpty())
        {
            throw new CommandFailure("level " + level + " is not raised, because the replicas would diverge: " +
                String.join(", ", earlier) + ". Upgrade the nodes, or give a lower LEVEL");
        }
    }

    private static long levelOf(final SystemStatus.Entry node)
    {
        return Json.number(node.page().getOrDefault("featureLevel", 0));
    }

    private static long latestLevelOf(final SystemStatus.Entry node)
    {
        return Json.number(node.page().getOrDefault("latestFeatureLevel", LATEST_OF_EARLIER_NODES));
    }
}
