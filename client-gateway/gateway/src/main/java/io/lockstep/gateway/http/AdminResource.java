package io.lockstep.gateway.http;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.FeatureLevel;

import java.util.function.Function;

/** Reference data, accounts and the state hash, for an administrator's key. */
final class AdminResource extends Resource
{
    private static final long MAX_ID = (1L << 53) - 1;

    AdminResource(final ClusterPort port)
    {
        super(port);
    }

    void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/assets", Permission.ADMIN, this::createAsset);
        router.signed("POST", "/api/v1/admin/instruments", Permission.ADMIN, this::createInstrument);
        router.signed("POST", "/api/v1/admin/accounts", Permission.ADMIN, this::createAccount);
        router.signed("POST", "/api/v1/admin/genesis", Permission.ADMIN, this::genesis);
        router.signed("POST", "/api/v1/admin/feature-level", Permission.ADMIN, this::setFeatureLevel);
        router.signed("POST", "/api/v1/admin/state-hash", Permission.ADMIN, this::stateHash);
    }

    private void createAsset(final HttpCall call)
    {
        final Params params = call.params();
        final int assetId = (int)params.mandatoryLong("assetId", 1, AdminParams.MAX_ASSETS);
        final String code = AdminParams.mandatoryCode(params, "code");
        final int scale = (int)params.mandatoryLong("scale", 0, AdminParams.MAX_SCALE);
        params.requireAllRead();
        final PlainCommand command = new PlainCommand(
            "CreateAsset", OrderState.NONE, true, (client) -> client.createAsset(assetId, scale, code));
        submitChange(call, command, (outcome) ->
            AdminParams.applied(outcome)
                .field("assetId", assetId)
                .field("code", code)
                .field("scale", scale)
                .endObject());
    }

    private void createAccount(final HttpCall call)
    {
        final long accountId = call.params().mandatoryLong("accountId", 1, MAX_ID);
        final int feeGroupId = (int)call.params().optionalLong("feeGroupId", 0, Integer.MAX_VALUE, 0);
        call.params().requireAllRead();
        final PlainCommand command = new PlainCommand(
            "CreateAccount", accountId, true, (client) -> client.createAccount(accountId, feeGroupId));
        submitChange(call, command, (outcome) ->
            AdminParams.applied(outcome).field("accountId", accountId).field("feeGroupId", feeGroupId).endObject());
    }

    private void createInstrument(final HttpCall call)
    {
        final InstrumentRequest instrument = InstrumentParams.read(
            call.params(), assetOf(call, "baseAssetId", "baseAsset"), assetOf(call, "quoteAssetId", "quoteAsset"));
        call.params().requireAllRead();
        final String symbol = instrument.symbol().toString();
        final PlainCommand command = new PlainCommand(
            "CreateInstrument", OrderState.NONE, true, (client) -> client.createInstrument(instrument));
        // The model knows each instrument that anybody was told of.
        readThen(call, (model) ->
        {
            requireOwnName(instrument, model.referenceData().instrument(symbol));
            submitChange(call, command, (outcome) -> AdminParams.applied(outcome)
                .field("instrumentId", instrument.instrumentId())
                .field("symbol", symbol)
                .endObject());
        });
    }

    /** Clients write ADA_TUSD without its underscore, so an instrument ADATUSD would get their orders. */
    private static void requireOwnName(final InstrumentRequest instrument, final Instrument namesake)
    {
        if (null != namesake && namesake.instrumentId() != instrument.instrumentId())
        {
            throw ApiErrors.invalid(
                "symbol", instrument.symbol() + " is taken: clients call instrument " + namesake.instrumentId() + ", " +
                namesake.symbol() + ", by this name too");
        }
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
