package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.PortOptions;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.settings.Defaults;

import java.nio.file.Path;
import java.util.Map;

/**
 * The options of a run of the fault harness.
 *
 * @param only the number of each fault, by name; null for the preset's own plan.
 * @param minutes after which no new fault starts.
 * @param dir null for the preset's default.
 * @param isIsolated whether this process already runs in private Linux namespaces.
 * @param ports null for {@link Installed}, which uses the ports of the manual.
 * @param stores the user's servers, which get no faults.
 */
public record ChaosOptions(
    Preset preset, boolean isShort, Map<String, Integer> only, long minutes, long seed, Path dir, boolean isIsolated,
    PortOptions ports, OwnStores stores)
{
    /** A run on embedded stores. */
    public ChaosOptions(
        final Preset preset, final boolean isShort, final Map<String, Integer> only, final long minutes,
        final long seed, final Path dir, final boolean isIsolated, final PortOptions ports)
    {
        this(preset, isShort, only, minutes, seed, dir, isIsolated, ports, OwnStores.NONE);
    }

    /** The options that only one subcommand has. */
    public sealed interface Preset
    {
    }

    /** A fault count or the defaults are null if not given. */
    public record Settlement(
        StoreLayout stores, int rounds, Integer bridgeKills, Integer kafkaFaults, Integer databaseFaults,
        Defaults defaults) implements Preset
    {
    }

    /**
     * @param isControl true for the power cuts of nodes that do not fsync, which must lose data.
     * @param isDisks true for the faults that damage files, in place of the preset's own.
     * @param nodesFrom the checkout or package whose nodes run; null for this one.
     */
    public record Cluster(boolean isControl, boolean isDisks, Path nodesFrom) implements Preset
    {
    }

    public record Clients(int seeds) implements Preset
    {
    }

    /** @param launcher null for this one. */
    public record Site(int rounds, int rate, long blindMs, boolean hasStores, boolean hasPayouts, Path launcher)
        implements Preset
    {
    }

    /** A package is null if not given. */
    public record Installed(Path deb, Path release, boolean isLight) implements Preset
    {
    }
}
