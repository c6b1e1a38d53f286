package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.OrderChange;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.order.ChainRole;
import org.agrona.LangUtil;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/**
 * Leads from the OrderID that FIX reports for a chain, which is the id of its first order, to its latest order. The
 * core knows at most that an order began a chain, so only the read model and the store know the way. The later ids of
 * a chain mean their own orders. Thread-safe.
 */
public final class ChainFollower
{
    /** How often a command is sent again because a further replacement has overtaken it. */
    private static final int MAX_RESENDS = 8;

    private final AsyncClusterClient port;
    private final ClusterFacade cluster;
    private final boolean keepsOrderId;

    /** The last command that was sent for a request, and its outcome. */
    public record Attempt(OrderChange command, Outcome outcome)
    {
    }

    /**
     * The ids that a request's check and its command use.
     *
     * @param queried the core's answer to a query of that order, so that the check needs no further one; may be null.
     */
    public record Target(OrderIdentifier name, Outcome queried)
    {
        public static Target of(final OrderIdentifier name)
        {
            return new Target(name, null);
        }
    }

    public ChainFollower(final AsyncClusterClient port, final ChainPolicy policy)
    {
        this.port = port;
        this.cluster = new ClusterFacade(port);
        this.keepsOrderId = ChainPolicy.LATEST_ORDER == policy;
    }

    /** Whether a replaced order, of whose chain the model has no order, may be the first of a chain. */
    public static boolean mayBeFirst(final AccountView account, final OrderInfo replaced)
    {
        final ChainRole role = OrderReport.chainRoleOf(replaced);
        return ChainRole.UNKNOWN == role ? account.mayLackChain(replaced.orderId()) : ChainRole.FIRST == role;
    }

    /**
     * Returns what follows if the store cannot lead on from an order that {@link #mayBeFirst}. The call fails with the
     * given error, unless the recorded events show that the order began no chain.
     */
    public Consumer<ApiException> withoutStore(
        final HttpCall call, final AccountView account, final OrderInfo replaced, final Runnable replyOwn)
    {
        // Only the core's report may stand in. A query of an order that only the store has fails without it anyway.
        final boolean isUndecided = replaced instanceof OrderReport report && ChainRole.UNKNOWN == report.chainRole();
        if (!isUndecided || account.hasEvictedChain(replaced.orderId()))
        {
            return call::fail;
        }
        return (lacking) -> port.readChainRole(replaced).whenComplete((role, busy) -> call.run(() ->
        {
            if (null != busy)
            {
                LangUtil.rethrowUnchecked(busy);
            }
            if (ChainRole.FIRST == role || ChainRole.UNKNOWN == role)
            {
                throw lacking;
            }
            replyOwn.run();
        }));
    }

    /** Returns the retained order of any account that the id means, or null. */
    public OrderInfo find(final ReadModel model, final long orderId)
    {
        final OrderInfo latest = keepsOrderId ? model.latestOfChain(orderId) : null;
        return continues(latest, orderId) ? latest : model.order(orderId);
    }

    /** Returns the stored order of any account that the id means, or null. The model must have evicted it. */
    public OrderInfo find(final HistoryStore store, final long orderId, final HistoryStore.Dropped dropped)
    {
        return keepsOrderId ? store.endOfChain(orderId, dropped) : store.closedOrder(orderId, dropped);
    }

    /** Returns the retained order of the caller's account that the ids mean, or null. */
    public OrderInfo find(final HttpCall call, final ReadModel model, final OrderIdentifier name)
    {
        final OrderInfo latest = replacement(call, model, name);
        return null == latest ? name.find(call.accountIn(model)) : latest;
    }

    /**
     * Completes with a copy of the order that is meant by ids which the core does not know, or with null. Only the id
     * of a chain can mean one, because the core evicts its first order.
     */
    public CompletableFuture<OrderInfo> findUnknown(
        final HttpCall call, final OrderIdentifier name, final Outcome verdict)
    {
        return !mayMeanChain(call, name) ? completedFuture(null) :
            replacementAfter(call, name, verdict, () -> failedFuture(ClusterFacade.modelIsBehind()));
    }

    /** Returns the ids under which the core knows the order that is meant, as far as the model has seen. */
    public OrderIdentifier latest(final HttpCall call, final ReadModel model, final OrderIdentifier name)
    {
        final OrderInfo latest = replacement(call, model, name);
        return null == latest ? name : new OrderIdentifier(latest.orderId(), name.clientOrderId());
    }

    /** Whether the core's report of an order shows that the ids may mean a later one. */
    public boolean isReplaced(final HttpCall call, final OrderIdentifier name, final OrderInfo reported)
    {
        return mayMeanChain(call, name) && CloseReason.REPLACED == reported.closeReason();
    }

    /** As {@link #latest}, but up to date, for a request whose order is checked before its command is sent. */
    public CompletableFuture<Target> resolve(final HttpCall call, final int instrumentId, final OrderIdentifier name)
    {
        if (!mayMeanChain(call, name))
        {
            return completedFuture(Target.of(name));
        }
        final QueryOrder query = new QueryOrder(call.accountId(), instrumentId, name.orderId(), null);

        return cluster.submit(call, query).thenCompose((outcome) ->
        {
            final Target named = new Target(name, outcome);
            if (!ClusterFacade.isRejected(outcome) && !isReplaced(call, name, outcome.order()))
            {
                return completedFuture(named);
            }
            return replacementAfter(call, name, outcome, () -> failedFuture(ClusterFacade.modelIsBehind()))
                .thenApply((latest) ->
                    null == latest ? named : Target.of(new OrderIdentifier(latest.orderId(), name.clientOrderId())));
        });
    }

    /**
     * Sends the command, and again for the chain's latest order if its own has been replaced. A command for an order
     * without a replacement thus never waits for the model.
     *
     * @param name as the request has it.
     * @param isChecked whether the gateway has checked the order. A reject by that check is recorded under the first
     *     command's idempotency key, and must bind every copy of the request. So no further command is sent.
     */
    public CompletableFuture<Attempt> submit(
        final HttpCall call, final OrderIdentifier name, final OrderChange command, final boolean isChecked)
    {
        return cluster.submit(call, command).thenCompose((outcome) ->
        {
            // The core evicts a chain's first order long before the chain ends.
            final boolean mayBeEvicted =
                !isChecked && name.orderId() == command.orderId() && RejectCode.UNKNOWN_ORDER == outcome.reject();
            final Attempt first = new Attempt(command, outcome);

            return mayMeanChain(call, name) && (mayBeEvicted || mayBeOvertaken(first)) ?
                follow(call, name, first, isChecked ? 0 : MAX_RESENDS) : completedFuture(first);
        });
    }

    /** As {@link #submit}, but any outcome other than an applied one fails the future with its error response. */
    public CompletableFuture<Outcome> execute(
        final HttpCall call, final OrderIdentifier name, final OrderChange command, final boolean isChecked)
    {
        return submit(call, name, command, isChecked)
            .thenCompose((last) -> cluster.requireApplied(call, last.command(), last.outcome()));
    }

    private CompletableFuture<Attempt> follow(
        final HttpCall call, final OrderIdentifier name, final Attempt missed, final int resendsLeft)
    {
        return replacementAfter(call, name, missed.outcome(), () -> askCore(call, name, missed)).thenCompose((next) ->
        {
            if (null == next || isAbout(missed, next))
            {
                return completedFuture(missed);
            }
            if (0 == resendsLeft)
            {
                throw ApiErrors.invalid("orderId", "order " + name.orderId() + " has just been replaced by order " +
                    next.orderId() + ", so nothing was changed; send a new request");
            }
            // The key names the attempt and not the order, so that a copy of the request changes no further order.
            final OrderChange command = missed.command().ofOrder(next.orderId());

            return cluster.submit(call, command, call.requestKey(command.step() + " resend " + resendsLeft))
                .thenApply((outcome) -> new Attempt(command, outcome))
                .thenCompose((attempt) ->
                    mayBeOvertaken(attempt) ? follow(call, name, attempt, resendsLeft - 1) : completedFuture(attempt));
        });
    }

    /**
     * Completes with a copy of the chain's latest order, or with null. It waits for a lagging model only if the id may
     * be that of a live chain, so that the core's reject of any other order never turns into a busy error.
     */
    private CompletableFuture<OrderInfo> replacementAfter(
        final HttpCall call,
        final OrderIdentifier name,
        final Outcome verdict,
        final Supplier<CompletableFuture<OrderInfo>> withoutModel)
    {
        final Function<ReadModel, CompletableFuture<OrderInfo>> copy =
            (model) -> completedFuture(OrderView.snapshotOf(replacement(call, model, name)));

        return cluster.peek(call, (model) ->
            ChainLagChecker.isFinal(model, call.accountId(), name.orderId(), verdict) ? copy.apply(model) : null)
            .thenCompose((known) ->
                null != known ? known : cluster.readOrElse(call, copy, withoutModel).thenCompose(Function.identity()));
    }

    /** A reject does not say why an order has closed. Completes with null if a query shows that it was not replaced. */
    private CompletableFuture<OrderInfo> askCore(final HttpCall call, final OrderIdentifier name, final Attempt missed)
    {
        final OrderChange command = missed.command();
        if (RejectCode.ORDER_ALREADY_CLOSED != missed.outcome().reject() || name.orderId() != command.orderId())
        {
            return failedFuture(ClusterFacade.modelIsBehind());
        }
        final QueryOrder query = new QueryOrder(call.accountId(), command.instrumentId(), name.orderId(), null);

        return cluster.submit(call, query).thenApply((outcome) ->
        {
            if (null == outcome.order() || isReplaced(call, name, outcome.order()))
            {
                throw ClusterFacade.modelIsBehind();
            }
            return null;
        });
    }

    /** A verdict from before the order was placed is that of an earlier copy of the request, about an earlier order. */
    private static boolean isAbout(final Attempt attempt, final OrderInfo order)
    {
        final Outcome outcome = attempt.outcome();
        return null != outcome.order() ? order.orderId() == outcome.order().orderId() :
            order.orderId() == attempt.command().orderId() && outcome.clusterTimeNs() > order.createTimeNs();
    }

    /** The core answers the cancel of a replaced order as a duplicate, and rejects any other change of it. */
    private static boolean mayBeOvertaken(final Attempt attempt)
    {
        final Outcome outcome = attempt.outcome();
        return attempt.command() instanceof ClusterCommand.CancelOrder ?
            outcome.isRedundant() && CloseReason.REPLACED == outcome.order().closeReason() :
            RejectCode.ORDER_ALREADY_CLOSED == outcome.reject();
    }

    /** Null unless the ids mean a chain with a replacement. Both ids of its first order still mean that order. */
    private OrderInfo replacement(final HttpCall call, final ReadModel model, final OrderIdentifier name)
    {
        final AccountView account = mayMeanChain(call, name) ? model.account(call.accountId()) : null;
        final OrderInfo latest = null == account ? null : account.latestOfChain(name.orderId());
        if (!continues(latest, name.orderId()))
        {
            return null;
        }
        final OrderInfo named = name.hasBoth() ? account.order(name.clientOrderId()) : null;

        return null != named && name.orderId() == named.orderId() ? null : latest;
    }

    private boolean mayMeanChain(final HttpCall call, final OrderIdentifier name)
    {
        return keepsOrderId && OrderInfo.NONE != name.orderId() && !call.params().namesExactOrder();
    }

    private static boolean continues(final OrderInfo order, final long chainOrderId)
    {
        return null != order && chainOrderId == order.chainOrderId() && chainOrderId != order.orderId();
    }
}
