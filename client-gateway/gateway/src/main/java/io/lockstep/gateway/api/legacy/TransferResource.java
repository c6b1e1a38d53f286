package io.lockstep.gateway.api.legacy;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.TransferRequest;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.MoveMoney;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.PayoutState;

import java.util.concurrent.CompletableFuture;

/**
 * The cashier's routes: deposits, withdrawals, transfers between accounts, and two-phase withdrawals. A cashier's key
 * may name any account. The request id makes each route idempotent.
 */
public final class TransferResource
{
    private static final long MAX_ID = (1L << 53) - 1;

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;

    public TransferResource(final AsyncClusterClient port)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
    }

    public void addTo(final Router router)
    {
        for (final String prefix : new String[]{"/api/v1/", "/api/v1/user/"})
        {
            router.legacy("POST", prefix + "transfer_in", Permission.CASHIER, (call) ->
                move(call, "Transfer", ExchangeCommands::deposit, false));
            router.legacy("POST", prefix + "transfer_out", Permission.CASHIER, (call) ->
                move(call, "Transfer", ExchangeCommands::withdraw, true));
            router.legacy("POST", prefix + "transfer", Permission.CASHIER, this::transferBetween);
            router.legacy("POST", prefix + "withdraw_hold", Permission.CASHIER, (call) ->
                move(call, "HoldWithdrawal", ExchangeCommands::holdWithdrawal, false));
            router.legacy("POST", prefix + "withdraw_settle", Permission.CASHIER, (call) -> complete(call, true));
            router.legacy("POST", prefix + "withdraw_release", Permission.CASHIER, (call) -> complete(call, false));
        }
    }

    /** The parameters that most of these routes share. */
    private record Movement(String requestId, long accountId, Asset asset, long amount, long requestTimeNs)
    {
        MoveMoney command(final String name, final long toAccountId, final ClusterCommand.Request request)
        {
            return new MoveMoney(name, accountId, toAccountId, asset.assetId(), amount, requestId, request);
        }
    }

    /** A method of the SBE client that moves the funds of one account. */
    private interface Mover
    {
        long move(
            ExchangeCommands client,
            long accountId,
            int assetId,
            long amount,
            CharSequence transferId,
            long requestTimeNs);
    }

    private Movement movement(final HttpCall call)
    {
        final Params params = call.params();
        final String requestId = params.mandatoryRequestId("request_id");
        final long accountId = params.mandatoryLong("user_id", 1, MAX_ID);
        final Asset asset = symbols.mandatoryAsset(call, "asset");
        final long amount = params.mandatoryDecimal("amount", asset.scale());
        if (0 == amount)
        {
            throw ApiErrors.invalid("amount", "must be more than 0");
        }
        return new Movement(requestId, accountId, asset, amount, params.requestTimeNs("request_time"));
    }

    private CompletableFuture<Void> move(
        final HttpCall call, final String name, final Mover mover, final boolean mayBeInherited)
    {
        final Movement movement = movement(call);
        call.params().requireAllRead();
        final MoveMoney command = movement.command(name, OrderInfo.NONE, (client) -> mover.move(
            client, movement.accountId(), movement.asset().assetId(), movement.amount(), movement.requestId(),
            movement.requestTimeNs()));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> !mayBeInherited ? moved(movement, outcome) :
                moved(movement, outcome).field("inherited", PayoutState.INHERITED == outcome.payoutState()))
            .thenAccept((json) -> call.reply(json.endObject()));
    }

    private CompletableFuture<Void> transferBetween(final HttpCall call)
    {
        final Movement movement = movement(call);
        final long toAccountId = call.params().mandatoryLong("to_user_id", 1, MAX_ID);
        if (toAccountId == movement.accountId())
        {
            throw ApiErrors.invalid("to_user_id", "must be another account than user_id");
        }
        call.params().requireAllRead();
        final TransferRequest request = new TransferRequest()
            .accountId(movement.accountId())
            .toAccountId(toAccountId)
            .assetId(movement.asset().assetId())
            .amount(movement.amount())
            .transferId(movement.requestId())
            .requestTimeNs(movement.requestTimeNs());
        final MoveMoney command =
            movement.command("TransferBetween", toAccountId, (client) -> client.transfer(request));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> moved(movement, outcome).field("to_user_id", toAccountId).endObject())
            .thenAccept(call::reply);
    }

    /** Settles or releases a hold. The request id is that of the hold, which implies the asset and the amount. */
    private CompletableFuture<Void> complete(final HttpCall call, final boolean isSettled)
    {
        final Params params = call.params();
        final String requestId = params.mandatoryRequestId("request_id");
        final long accountId = params.mandatoryLong("user_id", 1, MAX_ID);
        params.requireAllRead();
        final MoveMoney command = new MoveMoney(
            "CompleteWithdrawal", accountId, OrderInfo.NONE, 0, 0, requestId,
            (client) -> client.completeWithdrawal(accountId, requestId, isSettled));
        return cluster.execute(call, call.attributed(command))
            .thenApply((outcome) -> done(requestId, accountId)
                .field("settled", isSettled)
                .field("duplicate", outcome.isDuplicate())
                .field("event_seq", outcome.eventSeq())
                .field("site_epoch", outcome.siteEpoch())
                .endObject())
            .thenAccept(call::reply);
    }

    private static JsonWriter done(final String requestId, final long accountId)
    {
        return new JsonWriter().beginObject()
            .field("success", true)
            .field("message", "ok")
            .field("request_id", requestId)
            .field("user_id", accountId);
    }

    private static JsonWriter moved(final Movement movement, final Outcome outcome)
    {
        final Asset asset = movement.asset();
        final JsonWriter json = done(movement.requestId(), movement.accountId())
            .field("asset", asset.code())
            .field("amount", movement.amount(), asset.scale())
            .field("duplicate", outcome.isDuplicate())
            .field("event_seq", outcome.eventSeq())
            .field("site_epoch", outcome.siteEpoch());
        if (null != outcome.withdrawalStatus())
        {
            json.field("withdrawal_status", outcome.withdrawalStatus().name());
        }
        if (OrderInfo.NONE != outcome.available())
        {
            json.field("avail", outcome.available(), asset.scale())
                .field("frozen", outcome.held(), asset.scale());
        }
        return json;
    }
}
