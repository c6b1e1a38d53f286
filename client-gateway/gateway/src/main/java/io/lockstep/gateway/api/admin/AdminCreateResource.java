package io.lockstep.gateway.api.admin;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * The admin routes that create assets, instruments and accounts.
 * <p>
 * If an identical entity exists already, the core reports the command as a duplicate. Below feature level 5, this same
 * request may have created that entity before the gateway resent the command. A duplicate therefore does not prove that
 * the request had no effect.
 */
public final class AdminCreateResource
{
    private static final long MAX_ID = (1L << 53) - 1;
    /**
     * Generated account ids have twelve random digits, so gateways need no shared counter. Such ids also avoid the
     * small ids that operators choose, and the ids of accounts that were lost in a restore from a backup.
     */
    private static final long MIN_PICKED_ID = 100_000_000_000L;
    private static final int MAX_PICKS = 8;
    private static final String EXCLUSIVE = "exclusive";

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public AdminCreateResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/assets", Permission.ADMIN, this::createAsset);
        router.signed("POST", "/api/v1/admin/instruments", Permission.ADMIN, this::createInstrument);
        router.signed("POST", "/api/v1/admin/accounts", Permission.ADMIN, this::createAccount);
    }

    private CompletableFuture<Void> createAsset(final HttpCall call)
    {
        final Params params = call.params();
        final int assetId = (int)params.mandatoryLong("assetId", 1, SymbolResolver.MAX_ASSETS);
        final String code = AdminParams.mandatoryCode(params, "code");
        final int scale = (int)params.mandatoryLong("scale", 0, AdminParams.MAX_SCALE);
        final boolean isExclusive = params.optionalBoolean(EXCLUSIVE);
        params.requireAllRead();
        final PlainCommand command = new PlainCommand(
            "CreateAsset", OrderInfo.NONE, true, (client) -> client.createAsset(assetId, scale, code));
        final Predicate<ReadModel> exists = (model) -> null != model.referenceData().asset(assetId);
        return create(call, command, isExclusive, "assetId: " + assetId, exists)
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("assetId", assetId)
                .field("code", code)
                .field("scale", scale)
                .endObject())
            .thenAccept(call::reply);
    }

    private CompletableFuture<Void> createInstrument(final HttpCall call)
    {
        final InstrumentRequest instrument = InstrumentParams.read(
            call.params(),
            symbols.assetOf(call, "baseAssetId", "baseAsset"),
            symbols.assetOf(call, "quoteAssetId", "quoteAsset"));
        final boolean isExclusive = call.params().optionalBoolean(EXCLUSIVE);
        call.params().requireAllRead();
        final int instrumentId = instrument.instrumentId();
        final String symbol = instrument.symbol().toString();
        final PlainCommand command = new PlainCommand(
            "CreateInstrument", OrderInfo.NONE, true, (client) -> client.createInstrument(instrument));
        final Predicate<ReadModel> exists = (model) -> null != model.referenceData().instrument(instrumentId);
        // Read-your-writes: the model has every instrument that this gateway has acknowledged.
        return cluster.withModel(call, (model) -> requireOwnName(instrument, model.referenceData().instrument(symbol)))
            .thenCompose((ignored) -> create(call, command, isExclusive, "instrumentId: " + instrumentId, exists))
            .thenApply((outcome) -> AdminParams.applied(outcome)
                .field("instrumentId", instrumentId)
                .field("symbol", symbol)
                .endObject())
            .thenAccept(call::reply);
    }

    /**
     * Rejects a symbol that already resolves to another instrument. For example, clients write ADA_TUSD without the
     * underscore, so an instrument named ADATUSD would receive orders meant for ADA_TUSD.
     */
    private static void requireOwnName(final InstrumentRequest instrument, final Instrument namesake)
    {
        if (null != namesake && namesake.instrumentId() != instrument.instrumentId())
        {
            throw ApiErrors.invalid(
                "symbol", instrument.symbol() + " is taken: clients call instrument " + namesake.instrumentId() + ", " +
                namesake.symbol() + ", by this name too" +
                (InstrumentStatus.DELISTED == namesake.status() ? "; list it again with instrument-status" : ""));
        }
    }

    private CompletableFuture<Void> createAccount(final HttpCall call)
    {
        final Params params = call.params();
        // An empty id is a mistake, such as an unset shell variable, and must not create an account.
        final boolean isPicked = !params.has("accountId");
        final long accountId = isPicked ? 0 : params.mandatoryLong("accountId", 1, MAX_ID);
        final int feeGroupId = (int)params.optionalLong("feeGroupId", 0, Integer.MAX_VALUE, 0);
        final boolean isExclusive = params.optionalBoolean(EXCLUSIVE);
        params.requireAllRead();
        if (isPicked)
        {
            return pickAccount(call, feeGroupId, 1);
        }
        final Predicate<ReadModel> exists = (model) -> null != model.account(accountId);
        return create(call, accountCommand(accountId, feeGroupId), isExclusive, "accountId: " + accountId, exists)
            .thenAccept((outcome) -> call.reply(accountJson(outcome, accountId, feeGroupId)));
    }

    private CompletableFuture<Void> pickAccount(final HttpCall call, final int feeGroupId, final int pick)
    {
        final long accountId = ThreadLocalRandom.current().nextLong(MIN_PICKED_ID, 10 * MIN_PICKED_ID);
        final ClusterCommand command = call.attributed(accountCommand(accountId, feeGroupId));
        return cluster.submit(call, command).thenCompose((outcome) ->
        {
            if (outcome.isDuplicate() || RejectCode.ALREADY_EXISTS == outcome.reject())
            {
                if (MAX_PICKS == pick)
                {
                    throw ApiErrors.outcomeUnknown();
                }
                return pickAccount(call, feeGroupId, pick + 1);
            }
            return cluster.requireApplied(call, command, outcome)
                .thenAccept((applied) -> call.reply(accountJson(applied, accountId, feeGroupId)));
        });
    }

    private static PlainCommand accountCommand(final long accountId, final int feeGroupId)
    {
        return new PlainCommand(
            "CreateAccount", accountId, true, (client) -> client.createAccount(accountId, feeGroupId));
    }

    private static JsonWriter accountJson(final Outcome outcome, final long accountId, final int feeGroupId)
    {
        return AdminParams.applied(outcome).field("accountId", accountId).field("feeGroupId", feeGroupId).endObject();
    }

    private CompletableFuture<Outcome> create(
        final HttpCall call,
        final PlainCommand command,
        final boolean isExclusive,
        final String id,
        final Predicate<ReadModel> exists)
    {
        if (!isExclusive)
        {
            return cluster.execute(call, call.attributed(command));
        }
        // Send the command even if the entity exists. The command then changes nothing, but a resent request gets the
        // same result as its first copy.
        return cluster.read(call, exists::test).thenCompose((wasTaken) ->
            cluster.execute(call, call.attributed(command)).thenApply((outcome) ->
            {
                if (outcome.isRedundant())
                {
                    throw !wasTaken ? creatorUnknown(id) :
                        RejectCodeMapper.errorOf(
                            RejectCode.ALREADY_EXISTS, RejectCodeMapper.Request.COMMAND, id + " is taken");
                }
                return outcome;
            }));
    }

    /**
     * Reports an unknown outcome, because this request may have created the entity, and a reject would claim that it
     * did not.
     */
    private static ApiException creatorUnknown(final String id)
    {
        final ApiException unknown = ApiErrors.outcomeUnknown();
        return new ApiException(unknown.httpStatus(), unknown.code(), unknown.getMessage(),
            id + " exists now, by this request or by a concurrent one; the record of changes names its creator", null);
    }
}
