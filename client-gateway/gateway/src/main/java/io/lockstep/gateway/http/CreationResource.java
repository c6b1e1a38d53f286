package io.lockstep.gateway.http;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.ApiException;
import io.lockstep.gateway.RejectTable;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.PlainCommand;
import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The admin routes that create assets, instruments and accounts.
 * <p>
 * The core reports the creation of an identical entity as a duplicate. Below feature level 5, that entity may come from
 * this same request after a resend, so a duplicate does not prove that the request had no effect.
 */
final class CreationResource extends Resource
{
    private static final long MAX_ID = (1L << 53) - 1;
    /**
     * Generated account ids have twelve random digits. Gateways thus need no shared counter, and avoid both the small
     * ids that operators choose and the ids that a restored backup has lost.
     */
    private static final long MIN_PICKED_ID = 100_000_000_000L;
    private static final int MAX_PICKS = 8;
    private static final String EXCLUSIVE = "exclusive";

    CreationResource(final ClusterPort port)
    {
        super(port);
    }

    void addTo(final Router router)
    {
        router.signed("POST", "/api/v1/admin/assets", Permission.ADMIN, this::createAsset);
        router.signed("POST", "/api/v1/admin/instruments", Permission.ADMIN, this::createInstrument);
        router.signed("POST", "/api/v1/admin/accounts", Permission.ADMIN, this::createAccount);
    }

    private void createAsset(final HttpCall call)
    {
        final Params params = call.params();
        final int assetId = (int)params.mandatoryLong("assetId", 1, AdminParams.MAX_ASSETS);
        final String code = AdminParams.mandatoryCode(params, "code");
        final int scale = (int)params.mandatoryLong("scale", 0, AdminParams.MAX_SCALE);
        final boolean isExclusive = params.optionalBoolean(EXCLUSIVE);
        params.requireAllRead();
        final PlainCommand command = new PlainCommand(
            "CreateAsset", OrderState.NONE, true, (client) -> client.createAsset(assetId, scale, code));
        create(call, command, isExclusive, "assetId: " + assetId,
            (model) -> null != model.referenceData().asset(assetId),
            (outcome) -> AdminParams.applied(outcome)
            .field("assetId", assetId)
            .field("code", code)
            .field("scale", scale)
            .endObject());
    }

    private void createInstrument(final HttpCall call)
    {
        final InstrumentRequest instrument = InstrumentParams.read(
            call.params(), assetOf(call, "baseAssetId", "baseAsset"), assetOf(call, "quoteAssetId", "quoteAsset"));
        final boolean isExclusive = call.params().optionalBoolean(EXCLUSIVE);
        call.params().requireAllRead();
        final int instrumentId = instrument.instrumentId();
        final String symbol = instrument.symbol().toString();
        final PlainCommand command = new PlainCommand(
            "CreateInstrument", OrderState.NONE, true, (client) -> client.createInstrument(instrument));
        // Read-your-writes: the model has every instrument that this gateway has acknowledged.
        readThen(call, (known) ->
        {
            requireOwnName(instrument, known.referenceData().instrument(symbol));
            create(call, command, isExclusive, "instrumentId: " + instrumentId,
                (model) -> null != model.referenceData().instrument(instrumentId),
                (outcome) -> AdminParams.applied(outcome)
                .field("instrumentId", instrumentId)
                .field("symbol", symbol)
                .endObject());
        });
    }

    /** Clients write ADA_TUSD without the underscore, so an instrument named ADATUSD would receive its orders. */
    private static void requireOwnName(final InstrumentRequest instrument, final Instrument namesake)
    {
        if (null != namesake && namesake.instrumentId() != instrument.instrumentId())
        {
            throw ApiErrors.invalid(
                "symbol", instrument.symbol() + " is taken: clients call instrument " + namesake.instrumentId() + ", " +
                namesake.symbol() + ", by this name too");
        }
    }

    private void createAccount(final HttpCall call)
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
            pickAccount(call, feeGroupId, 1);
            return;
        }
        create(call, accountCommand(accountId, feeGroupId), isExclusive, "accountId: " + accountId,
            (model) -> null != model.account(accountId), (outcome) -> accountJson(outcome, accountId, feeGroupId));
    }

    private void pickAccount(final HttpCall call, final int feeGroupId, final int pick)
    {
        final long accountId = ThreadLocalRandom.current().nextLong(MIN_PICKED_ID, 10 * MIN_PICKED_ID);
        final ClusterCommand command = accountCommand(accountId, feeGroupId).by(call.requestedBy(), call.reason());
        submitThen(call, command, (outcome) ->
        {
            if (outcome.isDuplicate() || RejectCode.ALREADY_EXISTS == outcome.reject())
            {
                if (MAX_PICKS == pick)
                {
                    throw ApiErrors.outcomeUnknown();
                }
                pickAccount(call, feeGroupId, pick + 1);
                return;
            }
            whenApplied(call, command, RejectTable.Request.COMMAND, outcome,
                (applied) -> call.reply(accountJson(applied, accountId, feeGroupId)));
        });
    }

    private static PlainCommand accountCommand(final long accountId, final int feeGroupId)
    {
        return new PlainCommand(
            "CreateAccount", accountId, true, (client) -> client.createAccount(accountId, feeGroupId));
    }

    private static JsonText accountJson(final Outcome outcome, final long accountId, final int feeGroupId)
    {
        return AdminParams.applied(outcome).field("accountId", accountId).field("feeGroupId", feeGroupId).endObject();
    }

    private void create(
        final HttpCall call,
        final PlainCommand command,
        final boolean isExclusive,
        final String id,
        final Predicate<ReadModel> exists,
        final Function<Outcome, JsonText> renderer)
    {
        if (!isExclusive)
        {
            submitChange(call, command, renderer);
            return;
        }
        readThen(call, (model) ->
        {
            // Send the command even if the entity exists: it has no effect, and a copy of the request gets the first
            // verdict.
            final boolean wasTaken = exists.test(model);
            submitChange(call, command, (outcome) ->
            {
                if (outcome.isRedundant())
                {
                    throw !wasTaken ? creatorUnknown(id) :
                        RejectTable.errorOf(RejectCode.ALREADY_EXISTS, RejectTable.Request.COMMAND, id + " is taken");
                }
                return renderer.apply(outcome);
            });
        });
    }

    /** Reports an unknown outcome, because a reject would deny an effect that the request may have had. */
    private static ApiException creatorUnknown(final String id)
    {
        final ApiException unknown = ApiErrors.outcomeUnknown();
        return new ApiException(unknown.httpStatus(), unknown.code(), unknown.getMessage(),
            id + " exists now, by this request or by a concurrent one; the record of changes names its creator", null);
    }
}
