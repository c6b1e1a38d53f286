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
 * Resolves the OrderID that FIX reports for a cancel-replace chain to the chain's latest order. That OrderID is the id
 * of the chain's first order. The core knows at most that an order began a chain, so only the read model and the store
 * can resolve it. The id of any later order in the chain refers to that order alone. Thread-safe.
 */
public final class ChainFollower
{
    /** The maximum number of times that a command is resent because its target order was replaced again meanwhile. */
    private static final int MAX_RESENDS = 8;

    private final AsyncClusterClient port;
    private final ClusterFacade cluster;
    private final boolean keepsOrderId;

    /** The last command that was sent for a request, and its outcome. */
    public record Attempt(OrderChange command, Outcome outcome)
    {
    }

    /**
     * The order ids that a request's precondition check and its command use.
     *
     * @param queried the core's answer to a query of that order, which saves the check a second query; may be null.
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

    /** Whether a replaced order may be the first of a chain. For use when the model holds no order of that chain. */
    public static boolean mayBeFirst(final AccountView account, final OrderInfo replaced)
    {
        final ChainRole role = OrderReport.chainRoleOf(replaced);
        return ChainRole.UNKNOWN == role ? account.mayLackChain(replaced.orderId()) : ChainRole.FIRST == role;
    }

    /**
     * Returns the error handler for when the store cannot resolve the chain of an order for which {@link #mayBeFirst}
     * holds. The handler fails the call with the error, unless the recorded events show that the order began no chain.
     */
    public Consumer<ApiException> withoutStore(
        final HttpCall call, final AccountView account, final OrderInfo replaced, final Runnable replyOwn)
    {
        // Fall back only for an order that the core has reported. A query of an order that only the store holds fails
        // anyway while the store is unavailable.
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

    /** Resolves an order id in the model, across all accounts. Returns null if the model does not retain the order. */
    public OrderInfo find(final ReadModel model, final long orderId)
    {
        final OrderInfo latest = keepsOrderId ? model.latestOfChain(orderId) : null;
        return continues(latest, orderId) ? latest : model.order(orderId);
    }

    /**
     * Resolves an order id in the store, across all accounts; null if it is not found. Use it only for an order that
     * the model has evicted.
     */
    public OrderInfo find(final HistoryStore store, final long orderId, final HistoryStore.Dropped dropped)
    {
        return keepsOrderId ? store.endOfChain(orderId, dropped) : store.closedOrder(orderId, dropped);
    }

    /** Resolves the ids to an order of the caller's account. Returns null if the model does not retain the order. */
    public OrderInfo find(final HttpCall call, final ReadModel model, final OrderIdentifier name)
    {
        final OrderInfo latest = replacement(call, model, name);
        return null == latest ? name.find(call.accountIn(model)) : latest;
    }

    /**
     * Resolves ids that the core does not know, and completes with a copy of the order or with null. Only a chain's id
     * can still resolve, because the core evicts a chain's first order before its latest.
     */
    public CompletableFuture<OrderInfo> findUnknown(
        final HttpCall call, final OrderIdentifier name, final Outcome verdict)
    {
        return !mayMeanChain(call, name) ? completedFuture(null) :
            replacementAfter(call, name, verdict, () -> failedFuture(ClusterFacade.modelIsBehind()));
    }

    /** Returns the core's ids of the order that the request refers to, according to the model, which may lag. */
    public OrderIdentifier latest(final HttpCall call, final ReadModel model, final OrderIdentifier name)
    {
        final OrderInfo latest = replacement(call, model, name);
        return null == latest ? name : new OrderIdentifier(latest.orderId(), name.clientOrderId());
    }

    /** Whether the core's report shows that the order was replaced, so that the ids may refer to a later order. */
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
     * Sends the command. If its order turns out to have been replaced, sends it again for the chain's latest order. A
     * command for an order that was not replaced thus never waits for the model.
     *
     * @param name the order's ids as the request sent them.
     * @param isChecked whether the gateway has checked the order's preconditions. A reject by that check is recorded
     *     under the first command's idempotency key, and must apply to every copy of the request. So no second command
     *     is sent.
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
            // The idempotency key is derived from the attempt number and not from the order id. Otherwise a resent copy
            // of the request could change yet another order of the chain.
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

    /**
     * Whether the attempt's outcome concerns this order. An outcome that predates the order belongs to an earlier copy
     * of the request, and concerns an earlier order.
     */
    private static boolean isAbout(final Attempt attempt, final OrderInfo order)
    {
        final Outcome outcome = attempt.outcome();
        return null != outcome.order() ? order.orderId() == outcome.order().orderId() :
            order.orderId() == attempt.command().orderId() && outcome.clusterTimeNs() > order.createTimeNs();
    }

    /**
     * Whether the command may have missed because its order was replaced. The core reports the cancel of a replaced
     * order as a duplicate, and rejects any other change of it.
     */
    private static boolean mayBeOvertaken(final Attempt attempt)
    {
        final Outcome outcome = attempt.outcome();
        return attempt.command() instanceof ClusterCommand.CancelOrder ?
            outcome.isRedundant() && CloseReason.REPLACED == outcome.order().closeReason() :
            RejectCode.ORDER_ALREADY_CLOSED == outcome.reject();
    }

    /**
     * Returns the latest order of the chain that the ids refer to, or null if there is no replacement. A request with
     * both ids of the chain's first order still refers to that first order.
     */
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
