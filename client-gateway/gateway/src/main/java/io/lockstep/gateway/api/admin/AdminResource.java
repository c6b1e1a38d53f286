package io.lockstep.gateway.api.admin;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.cluster.keys.GenesisStarter;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;

import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The admin routes for genesis, the feature level and the state hash. */
public final class AdminResource
{
    private final ClusterFacade cluster;
    private final Defaults defaults;

    public AdminResource(final AsyncClusterClient port, final Defaults defaults)
    {
        this.defaults = defaults;
        this.cluster = new ClusterFacade(port);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/genesis", Permission.ADMIN, this::genesis);
        router.signed("POST", "/api/v1/admin/feature-level", Permission.ADMIN, this::setFeatureLevel);
        router.signed("POST", "/api/v1/admin/state-hash", Permission.ADMIN, this::stateHash);
    }

    private CompletableFuture<Void> genesis(final HttpCall call)
    {
        final String text = call.params().mandatory("chainId");
        call.params().requireAllRead();
        final long chainId;
        try
        {
            chainId = Long.parseUnsignedLong(text);
        }
        catch (final NumberFormatException ex)
        {
            throw ApiErrors.illegal("chainId", "^[0-9]{1,20}$");
        }
        if (0 == chainId)
        {
            throw ApiErrors.invalid("chainId", "must not be 0");
        }
        final int featureLevel = defaults.featureLevel(FeatureLevel.LATEST);
        final PlainCommand command = new PlainCommand(
            "Genesis", OrderInfo.NONE, true, (client) -> client.genesis(chainId, featureLevel));
        return cluster.execute(call, call.attributed(command))
            .thenCompose((outcome) -> setLimits(call, outcome).thenApply((limited) -> outcome))
            .thenApply((outcome) ->
                AdminParams.applied(outcome).field("chainId", Long.toUnsignedString(chainId)).endObject())
            .thenAccept(call::reply);
    }

    /** Sets the initial limits. A repeated genesis runs this too, to complete a set-up whose first reply was lost. */
    private CompletableFuture<Outcome> setLimits(final HttpCall call, final Outcome genesis)
    {
        if (!defaults.has(ChangedDefault.FILL_LIMIT))
        {
            return completedFuture(genesis);
        }
        return (genesis.isDuplicate() ? cluster.read(call, GenesisStarter::lacksFillLimit) : completedFuture(true))
            .thenCompose((isLacking) -> isLacking ? limitMessages(call).thenCompose((ignore) ->
            cluster.execute(call, call.attributed(GenesisStarter.FILL_LIMIT))) : completedFuture(genesis));
    }

    /**
     * Sets the message limit. The future fails on an unknown outcome, but tolerates the reject from a cluster below
     * feature level 9.
     */
    private CompletableFuture<Boolean> limitMessages(final HttpCall call)
    {
        return defaults.has(ChangedDefault.MESSAGE_LIMIT) ?
            cluster.submit(call, call.attributed(GenesisStarter.MESSAGE_LIMIT)).thenApply(ClusterFacade::isRejected) :
            completedFuture(false);
    }

    private CompletableFuture<Void> setFeatureLevel(final HttpCall call)
    {
        final int featureLevel =
            (int)call.params().optionalLong("featureLevel", 0, FeatureLevel.LATEST, FeatureLevel.LATEST);
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand(
            "SetFeatureLevel", OrderInfo.NONE, false, (client) -> client.setFeatureLevel(featureLevel));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) ->
                AdminParams.applied(outcome).field("featureLevel", featureLevel).endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> stateHash(final HttpCall call)
    {
        call.params().requireAllRead();
        final PlainCommand command =
            new PlainCommand("StateHash", OrderInfo.NONE, false, ExchangeCommands::requestStateHash);
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("stateHash", Long.toUnsignedString(outcome.stateHash()))
                .field("logPosition", outcome.logPosition())
                .endObject())
            .thenAccept(call::reply);
    }
}
