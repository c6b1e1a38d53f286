package io.lockstep.gateway.cluster.keys;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Starts a new exchange by sending the genesis command, at the feature level of its defaults. Nodes that have already
 * had a genesis ignore it, including its level.
 * <p>
 * The genesis is never sent if this gateway has seen the exchange before, or if a bridge has stored events. In that
 * case, nodes without events have lost their data and need a restore, not a new empty exchange. {@link #poll} blocks,
 * and must be called from one background thread.
 */
public final class GenesisStarter
{
    /** Sent after the genesis of a new exchange only. An existing exchange keeps its rules. */
    public static final PlainCommand FILL_LIMIT = new PlainCommand(
        "SetFillLimit", OrderInfo.NONE, false, (client) -> client.setFillLimit(0, FillLimit.OF_NEW_EXCHANGE));
    /**
     * Sent before {@link #FILL_LIMIT}, which must come last because a missing fill limit marks an unfinished set-up.
     */
    public static final PlainCommand MESSAGE_LIMIT = new PlainCommand(
        "SetMessageLimit", OrderInfo.NONE, false, (client) -> client.setMessageLimit("", MessageLimit.OF_NEW_EXCHANGE));

    private static final Logger LOGGER = LoggerFactory.getLogger(GenesisStarter.class);
    private static final long WARNING_DELAY_NS = TimeUnit.SECONDS.toNanos(10);

    private final AsyncClusterClient port;
    private final long chainId;
    private final Defaults defaults;
    private final Path mark;
    private final BooleanSupplier hasStoredEvents;
    private long connectedSinceNs = System.nanoTime();
    private boolean hasSeenEvents;
    private boolean needsFillLimit;
    private boolean isDone;

    /**
     * @param mark the file that records that this gateway has seen the exchange.
     * @param hasStoredEvents whether a bridge has events; it may block.
     */
    public GenesisStarter(
        final AsyncClusterClient port,
        final long chainId,
        final Defaults defaults,
        final Path mark,
        final BooleanSupplier hasStoredEvents)
    {
        this.defaults = defaults;
        this.hasStoredEvents = hasStoredEvents;
        this.port = port;
        this.chainId = chainId;
        this.mark = mark;
    }

    public void poll()
    {
        if (isDone)
        {
            return;
        }
        final ClusterStatus status = port.status();
        if (status.eventSeq() > 0)
        {
            if (!hasSeenEvents)
            {
                remember();
            }
            setLimits();
        }
        else if (!status.isConnected())
        {
            connectedSinceNs = System.nanoTime();
        }
        else if (!hasSeenEvents && !Files.exists(mark))
        {
            if (hasStoredEvents.getAsBoolean())
            {
                // Write the marker file now, because the bridge may be stopped for the restore and then can no longer
                // be asked.
                remember();
            }
            else
            {
                send();
            }
        }
        else if (System.nanoTime() - connectedSinceNs > WARNING_DELAY_NS && null == status.notReady())
        {
            isDone = true;
            LOGGER.error("the nodes have no events, but this gateway has seen the exchange run; restore a backup. " +
                "To start an empty exchange instead, run: lockstep admin genesis {}", chainId);
        }
    }

    /** Whether the set-up stopped after the genesis, for example because the reply was lost or the sender died. */
    public static boolean lacksFillLimit(final ReadModel model)
    {
        return model.referenceData().assets().isEmpty() &&
            FillLimit.EXCHANGE_WIDE == model.referenceData().orderLimits(0).maxFills();
    }

    private void setLimits()
    {
        if (!defaults.has(ChangedDefault.FILL_LIMIT))
        {
            isDone = true;
            return;
        }
        if (!needsFillLimit)
        {
            final Boolean isLacking =
                await(port.read(KeyImporter.BACKGROUND, GenesisStarter::lacksFillLimit, () -> null, Runnable::run));
            needsFillLimit = Boolean.TRUE.equals(isLacking);
            isDone = Boolean.FALSE.equals(isLacking);
        }
        // A cluster of a lower feature level rejects these commands.
        isDone |= needsFillLimit && (!defaults.has(ChangedDefault.MESSAGE_LIMIT) || null != submit(MESSAGE_LIMIT)) &&
            null != submit(FILL_LIMIT);
    }

    private void send()
    {
        final int level = defaults.featureLevel(FeatureLevel.LATEST);
        final Outcome outcome =
            submit(new PlainCommand("Genesis", OrderInfo.NONE, false, (client) -> client.genesis(chainId, level)));
        if (null != outcome && Outcome.Kind.APPLIED == outcome.kind())
        {
            LOGGER.info("chain {} {}", chainId, outcome.isDuplicate() ? "exists" : "was created");
            remember();
            needsFillLimit = !outcome.isDuplicate();
            setLimits();
        }
        else if (null != outcome)
        {
            isDone = true;
            LOGGER.error("genesis.chain.id: the cluster rejects {} with {}; it must be this exchange's chain id, " +
                "and cluster.key.file needs the role ADMIN", chainId, outcome.reject());
        }
    }

    /** Returns the verdict, or null if the command must be sent again. */
    private Outcome submit(final PlainCommand command)
    {
        final Outcome outcome =
            await(port.submit(KeyImporter.BACKGROUND, command, null, Long.MAX_VALUE, Runnable::run));
        return null != outcome && (Outcome.Kind.APPLIED == outcome.kind() ||
            Outcome.Kind.REJECTED == outcome.kind() && RejectCode.BUSY != outcome.reject()) ? outcome : null;
    }

    private static <T> T await(final CompletableFuture<T> future)
    {
        try
        {
            return future.get();
        }
        catch (final ExecutionException ex)
        {
            LOGGER.debug("cannot start the exchange yet; will retry", ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    private void remember()
    {
        hasSeenEvents = true;
        try
        {
            if (!Files.exists(mark))
            {
                DurableFiles.write(mark, "This gateway has seen its exchange run, and so sends no genesis.\n");
            }
        }
        catch (final UncheckedIOException ex)
        {
            LOGGER.warn("cannot write {}; remove genesis.chain.id, which is no longer needed: {}", mark, ex.toString());
        }
    }
}
