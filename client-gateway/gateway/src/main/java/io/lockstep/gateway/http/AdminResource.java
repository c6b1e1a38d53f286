package io.lockstep.gateway.http;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.FeatureLevel;

import java.util.function.Function;

/** The admin routes for genesis, the feature level and the state hash. */
final class AdminResource extends Resource
{
    AdminResource(final ClusterPort port)
    {
        super(port);
    }

    void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/genesis", Permission.ADMIN, this::genesis);
        router.signed("POST", "/api/v1/admin/feature-level", Permission.ADMIN, this::setFeatureLevel);
        router.signed("POST", "/api/v1/admin/state-hash", Permission.ADMIN, this::stateHash);
    }

    private void genesis(final HttpCall call)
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
        final PlainCommand command = new PlainCommand(
            "Genesis", OrderState.NONE, true, (client) -> client.genesis(chainId));
        submitChange(call, command, (outcome) ->
            AdminParams.applied(outcome).field("chainId", Long.toUnsignedString(chainId)).endObject());
    }

    private void setFeatureLevel(final HttpCall call)
    {
        final int featureLevel =
            (int)call.params().optionalLong("featureLevel", 0, FeatureLevel.LATEST, FeatureLevel.LATEST);
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand(
            "SetFeatureLevel", OrderState.NONE, false, (client) -> client.setFeatureLevel(featureLevel));
        submitChange(call, command, (outcome) ->
            AdminParams.applied(outcome).field("featureLevel", featureLevel).endObject());
    }

    private void stateHash(final HttpCall call)
    {
        call.params().requireAllRead();
        final Function<Outcome, JsonText> renderer = (outcome) -> AdminParams.applied(outcome)
            .field("stateHash", Long.toUnsignedString(outcome.stateHash()))
            .field("logPosition", outcome.logPosition())
            .endObject();
        submitChange(
            call, new PlainCommand("StateHash", OrderState.NONE, false, ExchangeCommands::requestStateHash), renderer);
    }
}
