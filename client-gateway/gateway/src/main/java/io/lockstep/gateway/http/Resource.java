package io.lockstep.gateway.http;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.ApiException;
import io.lockstep.gateway.RejectTable;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterCommand.RejectRequest;
import io.lockstep.gateway.cluster.ClusterPort;
import io.lockstep.gateway.cluster.FillReport;
import io.lockstep.gateway.cluster.ModelQuery;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.cluster.Requester;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.model.AccountTrade;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.HistoryPage;
import io.lockstep.gateway.model.HistoryQuery;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.RejectCode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** What all resources do with the cluster. Called on the event loop; nothing blocks. */
abstract class Resource
{
    private final ClusterPort port;

    Resource(final ClusterPort port)
    {
        this.port = port;
    }

    final ClusterPort port()
    {
        return port;
    }

    final ReferenceData referenceData()
    {
        return port.referenceData();
    }

    /** Send a command; what becomes of it is the reply, written by the renderer when it was applied. */
    final void submit(
        final HttpCall call,
        final ClusterCommand command,
        final RejectTable.Request request,
        final Function<Outcome, JsonText> renderer)
    {
        submitThen(call, command, request, (outcome) -> call.reply(renderer.apply(outcome)));
    }

    /** Send what an administrator or a cashier asks for, and who asks; what becomes of it is the reply. */
    final void submitChange(
        final HttpCall call, final ClusterCommand.Change change, final Function<Outcome, JsonText> renderer)
    {
        submit(call, change.by(call.requestedBy(), call.reason()), RejectTable.Request.COMMAND, renderer);
    }

    /** Send a command and go on when it was applied; the reader replies, then or later. */
    final void submitThen(
        final HttpCall call,
        final ClusterCommand command,
        final RejectTable.Request request,
        final Consumer<Outcome> reader)
    {
        submitThen(call, command, (outcome) -> whenApplied(call, command, request, outcome, reader));
    }

    /** Go on when a command was applied, else reply why it was not. */
    final void whenApplied(
        final HttpCall call,
        final ClusterCommand command,
        final RejectTable.Request request,
        final Outcome outcome,
        final Consumer<Outcome> reader)
    {
        if (Outcome.Kind.REJECTED == outcome.kind())
        {
            explain(call, command, outcome, request, call::fail);
        }
        else
        {
            requireApplied(outcome, request);
            reader.accept(outcome);
        }
    }

    /** Find out which limit a refused command broke; the reader gets the error that says so. */
    final void explain(
        final HttpCall call,
        final ClusterCommand command,
        final Outcome outcome,
        final RejectTable.Request request,
        final Consumer<ApiException> reader)
    {
        readThenOr(
            call,
            (model) -> reader.accept(Refusals.error(command, outcome, request, referenceData(), model)),
            () -> reader.accept(Refusals.error(command, outcome, request, referenceData(), null)));
    }

    /** Send a command and go on whatever became of it; the reader replies, then or later. */
    final void submitThen(final HttpCall call, final ClusterCommand command, final Consumer<Outcome> reader)
    {
        final Consumer<Outcome> listener = (outcome) ->
        {
            call.chargeFills(outcome.fills().size());
            call.run(() -> reader.accept(outcome));
        };
        if (!port.submit(call.requester(), command, call.requestKey(command), call.expiresAtUs(), listener))
        {
            throw ApiErrors.busy(whyNot());
        }
    }

    /**
     * Reject a command here, by the present state of an order. That state may differ for another copy of the request,
     * so the cluster records the reject. If an earlier copy was applied, the command is sent after all, and gets that
     * copy's verdict.
     */
    final void rejectUnlessApplied(
        final HttpCall call, final ClusterCommand command, final Runnable reject, final Runnable send)
    {
        final RejectCode code =
            command instanceof NewOrder ? RejectCode.DUPLICATE_CLIENT_ORDER_ID : RejectCode.UNKNOWN_ORDER;
        submitThen(call, new RejectRequest(call.accountId(), call.requestKey(command), code), (outcome) ->
        {
            if (Outcome.Kind.REJECTED == outcome.kind())
            {
                reject.run();
            }
            else
            {
                requireApplied(outcome, RejectTable.Request.COMMAND);
                send.run();
            }
        });
    }

    /**
     * Go on when an order that is named by both of its ids has both, and has the status that it must have. The exchange
     * compares neither, so it is asked for the order first. The ids never change, but the status may right after.
     */
    final void requireOrder(
        final HttpCall call,
        final ClusterCommand command,
        final int instrumentId,
        final OrderParams.OrderName name,
        final CancelRestriction restriction,
        final Consumer<ApiException> refuser,
        final Runnable next)
    {
        if (!name.hasBoth() && CancelRestriction.NONE == restriction)
        {
            next.run();
            return;
        }
        final QueryOrder query = new QueryOrder(
            call.accountId(), instrumentId, name.orderId(), name.hasBoth() ? null : name.clientOrderId());
        submitThen(call, query, (outcome) ->
        {
            if (Outcome.Kind.REJECTED == outcome.kind())
            {
                rejectUnlessApplied(
                    call, command, () -> explain(call, query, outcome, RejectTable.Request.CANCEL, refuser), next);
                return;
            }
            requireApplied(outcome, RejectTable.Request.CANCEL);
            try
            {
                name.requireNames(outcome.order(), RejectTable.Request.CANCEL);
                restriction.requireMet(outcome.order());
            }
            catch (final ApiException ex)
            {
                rejectUnlessApplied(call, command, () -> refuser.accept(ex), next);
                return;
            }
            next.run();
        });
    }

    /** Reply with what the model says. */
    final void read(final HttpCall call, final Function<ReadModel, JsonText> renderer)
    {
        readThen(call, (model) -> call.reply(renderer.apply(model)));
    }

    /** Go on with what the model says; the reader replies, then or later. */
    final void readThen(final HttpCall call, final Consumer<ReadModel> reader)
    {
        readThenOr(call, reader, () ->
        {
            throw ApiErrors.busy("the read model is behind, or too many queries are in flight");
        });
    }

    /**
     * Go on with what the model says, or without it when it is not there in time: after a command was applied "try
     * again" would be a lie.
     */
    final void readThenOr(final HttpCall call, final Consumer<ReadModel> reader, final Runnable withoutModel)
    {
        final boolean isAccepted = port.read(new ModelQuery()
        {
            @Override
            public void onModel(final ReadModel model)
            {
                call.runRead(() -> reader.accept(model));
            }

            @Override
            public void onTimeout()
            {
                call.run(withoutModel);
            }

            @Override
            public Requester requester()
            {
                return call.requester();
            }
        });
        if (!isAccepted)
        {
            withoutModel.run();
        }
    }

    /**
     * Go on with the fills of an order that was placed. The cluster's answer lacks them for a repeat, and some of them
     * when its backlog is nearly full; the model may have them. The reader gets null without all of them.
     */
    final void withFills(
        final HttpCall call,
        final OrderJson.Detail detail,
        final Outcome outcome,
        final Consumer<List<FillReport>> reader)
    {
        if (OrderJson.Detail.FULL != detail ||
            outcome.fills().stream().mapToLong(FillReport::quantity).sum() >= outcome.order().cumQuantity())
        {
            reader.accept(outcome.fills());
            return;
        }
        readThenOr(
            call,
            (model) -> reader.accept(fillsOf(accountOf(model, call), outcome.order())),
            () -> reader.accept(null));
    }

    /** The fills of an order that the model has; null when they are not all to be had. */
    static List<FillReport> fillsOf(final AccountView account, final OrderState order)
    {
        if (0 == order.cumQuantity())
        {
            return List.of();
        }
        final HistoryPage<AccountTrade> trades =
            account.trades(HistoryQuery.ofOrder(order.instrumentId(), order.orderId()));
        if (!trades.isWhole())
        {
            return null;
        }
        final List<FillReport> fills = new ArrayList<>();
        long quantity = 0;
        // The model may have fills that came after the order's report.
        for (final AccountTrade fill : trades.entries())
        {
            quantity += fill.trade().quantity();
            if (quantity <= order.cumQuantity())
            {
                fills.add(new FillReport(
                    fill.trade().tradeId(), fill.trade().price(), fill.trade().quantity(), fill.fee(),
                    fill.feeAssetId()));
            }
        }
        return quantity < order.cumQuantity() ? null : fills;
    }

    final Instrument mandatoryInstrument(final HttpCall call)
    {
        return instrumentOf(call.params().mandatory("symbol"));
    }

    final Instrument optionalInstrument(final HttpCall call)
    {
        final String symbol = call.params().optional("symbol");
        return null == symbol ? null : instrumentOf(symbol);
    }

    final Instrument instrumentOf(final String symbol)
    {
        final Instrument instrument = referenceData().instrument(symbol);
        if (null == instrument)
        {
            requireReady();
            throw ApiErrors.unknownSymbol("symbol");
        }
        return instrument;
    }

    static String mandatoryRequestId(final Params params, final String name)
    {
        params.mandatory(name);
        return params.optionalRequestId(name);
    }

    /** When a movement of money was first asked for; now, when it is not sent. */
    static long requestTimeNs(final Params params, final String name)
    {
        return params.has(name) ? params.mandatoryTimeNs(name) : ExchangeCommands.NOW;
    }

    final Asset mandatoryAsset(final HttpCall call, final String name)
    {
        final Asset asset = referenceData().asset(call.params().mandatory(name));
        if (null == asset)
        {
            requireReady();
            throw ApiErrors.invalid(name, "no such asset");
        }
        return asset;
    }

    /** An asset by its id or by its code. */
    final Asset assetOf(final HttpCall call, final String idName, final String codeName)
    {
        if (!call.params().has(idName))
        {
            if (!call.params().has(codeName))
            {
                throw ApiErrors.mandatory(idName);
            }
            return mandatoryAsset(call, codeName);
        }
        final int assetId = (int)call.params().mandatoryLong(idName, 1, AdminParams.MAX_ASSETS);
        final Asset asset = referenceData().asset(assetId);
        if (null == asset)
        {
            requireReady();
            throw ApiErrors.invalid(idName, "no asset has the id " + assetId);
        }
        return asset;
    }

    static AccountView accountOf(final ReadModel model, final HttpCall call)
    {
        final AccountView account = model.account(call.accountId());
        if (null == account)
        {
            throw RejectTable.errorOf(RejectCode.UNKNOWN_ACCOUNT, RejectTable.Request.QUERY);
        }
        return account;
    }

    static void requireApplied(final Outcome outcome, final RejectTable.Request request)
    {
        switch (outcome.kind())
        {
            case APPLIED ->
            {
                // The one case that goes on.
            }
            case REJECTED -> throw RejectTable.errorOf(outcome.reject(), request);
            case UNKNOWN -> throw ApiErrors.outcomeUnknown();
            case EXPIRED -> throw ApiErrors.stale(outcome.detail());
            case INVALID -> throw ApiErrors.badRequest(
                -1130, "Data sent for a parameter is not valid.", outcome.detail());
            default -> throw ApiErrors.busy(outcome.detail());
        }
    }

    /** A gateway that does not know yet what exists must not say that something does not. */
    final void requireReady()
    {
        final String notReady = port.status().notReady();
        if (null != notReady)
        {
            throw ApiErrors.busy(notReady);
        }
    }

    private String whyNot()
    {
        final String notReady = port.status().notReady();
        return null == notReady ? "too many requests under way" : notReady;
    }
}
