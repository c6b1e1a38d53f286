package io.lockstep.gateway;

import io.lockstep.gateway.cluster.keys.SealedKeyFetcher;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeyFileReconciler;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The preflight check for API keys that are in doubt and would need an operator. It runs while the gateway of an
 * earlier release still serves, and makes the same decisions as a start-up without writing anything. Stateless.
 */
final class KeyFileChecker
{
    private KeyFileChecker()
    {
    }

    /** See {@link io.lockstep.preflight.Preflight.KeyComparison#run}. */
    static String check(final Path configurationFile, final boolean isClusterUp) throws IOException
    {
        final GatewayConfiguration configuration = GatewayConfiguration.load(configurationFile);
        final ApiKeyFile file = ApiKeyFile.load(configuration.apiKeysFile(), configuration.modelFile());
        try (SealedKeyFetcher cluster = new SealedKeyFetcher(configuration.cluster()))
        {
            final ApiKeyStore store = ApiKeyKeeper.newStore(configuration, file, cluster);
            final KeyFileReconciler reconciler = store.reconciler();
            if (null == reconciler || !reconciler.mayFindDoubts())
            {
                return null;
            }
            if (!isClusterUp)
            {
                throw new IllegalStateException("api.keys.file was not compared with the cluster: no node answers");
            }
            cluster.fetch();
            reconciler.consult(cluster.importHistory());
            reconciler.dryRun(configuration.doubtPolicy());

            return "no API key of api.keys.file stops the start";
        }
    }
}
