package io.lockstep.gateway;

import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.cluster.BridgeProbe;
import io.lockstep.gateway.cluster.ClusterAgent;
import io.lockstep.gateway.cluster.keys.GenesisStarter;
import io.lockstep.gateway.cluster.keys.KeyMigrator;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.ImportHistory;
import io.lockstep.gateway.security.KeyReplica;
import io.lockstep.gateway.security.KeysInDoubtException;
import io.lockstep.settings.KeyLine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sets up a gateway's API keys, and runs their background tasks. These send the genesis, then migrate the key file to
 * the cluster, and close account streams and FIX sessions once the gateway may have missed a revocation.
 */
final class ApiKeyKeeper implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ApiKeyKeeper.class);
    /** Short, because a starting gateway is not ready before the migrator's first pass. */
    private static final long START_TICK_MS = 50;
    private static final long TICK_MS = 200;
    private static final long MAX_PROBE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MIN_PROBES_PER_MAX_AGE = 4;

    /** Two threads, because a migration blocks. */
    private final ScheduledExecutorService executor =
        Executors.newScheduledThreadPool(2, (task) -> new Thread(task, "api-keys"));
    private final ApiKeyStore store;
    private final KeyMigrator migrator;
    /** Null without genesis.chain.id. */
    private final GenesisStarter genesis;
    private final CompletableFuture<KeysInDoubtException> startFailure = new CompletableFuture<>();
    private boolean wasFresh;

    /** Call it before the agent runs. */
    ApiKeyKeeper(final GatewayConfiguration configuration, final ApiKeyFile file, final ClusterAgent agent)
        throws IOException
    {
        final long maxAgeNs = TimeUnit.MILLISECONDS.toNanos(configuration.apiKeysMaxAgeMs());
        store = newStore(configuration, file, agent);
        migrator = new KeyMigrator(agent, store, configuration.doubtPolicy());
        genesis = null == configuration.genesisChainId() ? null : new GenesisStarter(
            agent, configuration.genesisChainId(), configuration.admin().defaults(),
            Path.of(configuration.apiKeysFile() + ".genesis"),
            new BridgeProbe(configuration.watchedProcesses())::hasEvents);
        final long quarterNs = maxAgeNs / MIN_PROBES_PER_MAX_AGE;
        agent.confirmKeys(Math.min(MAX_PROBE_INTERVAL_NS, quarterNs), quarterNs, store::whyStale);
    }

    static ApiKeyStore newStore(
        final GatewayConfiguration configuration, final ApiKeyFile file, final KeyReplica replica) throws IOException
    {
        // Called only to validate the key file: its exception says what is wrong with an invalid one.
        PrincipalKey.read(configuration.keyFile());
        final byte[] principalSecret = Base64.getDecoder().decode(KeyLine.read(configuration.keyFile()).secret());
        final ApiKeyStore store = new ApiKeyStore(
            configuration.importsApiKeys() ? file : file.withoutKeys(), file.sealer(principalSecret), replica,
            TimeUnit.MILLISECONDS.toNanos(configuration.apiKeysMaxAgeMs()));
        if (configuration.importsApiKeys() && null != configuration.apiKeysSourceFile())
        {
            store.reconciler().follow(configuration.apiKeysSourceFile());
        }

        return store;
    }

    ApiKeyStore store()
    {
        return store;
    }

    CompletableFuture<KeysInDoubtException> startFailure()
    {
        return startFailure;
    }

    long unreadableCount()
    {
        return migrator.unreadableCount();
    }

    /** {@code onStale} gets the reason that clients are told. */
    void start(final ImportHistory imports, final Consumer<String> onStale)
    {
        if (null != store.reconciler())
        {
            store.reconciler().consult(imports);
        }
        executor.execute(this::migrate);
        executor.scheduleWithFixedDelay(() -> watch(onStale), 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    private void migrate()
    {
        if (null != genesis)
        {
            genesis.poll();
        }
        try
        {
            migrator.poll();
            final boolean hasStarted = store.isReplicated() && null == store.whyStale();
            executor.schedule(this::migrate, hasStarted ? TICK_MS : START_TICK_MS, TimeUnit.MILLISECONDS);
        }
        catch (final KeysInDoubtException ex)
        {
            executor.shutdown();
            startFailure.complete(ex);
        }
    }

    private void watch(final Consumer<String> onStale)
    {
        final boolean isLocked = store.isLocked();
        final String whyStale = isLocked ? ApiKeyStore.LOCKED : store.whyStale();
        if (null != whyStale && wasFresh)
        {
            LOGGER.warn("refusing API keys and closing account streams: {}", whyStale);
            onStale.accept(isLocked ? whyStale : "the gateway has lost touch with the cluster");
        }
        wasFresh = null == whyStale;
    }

    @Override
    public void close()
    {
        executor.shutdownNow();
    }
}
