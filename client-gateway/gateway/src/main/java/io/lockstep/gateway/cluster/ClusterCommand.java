package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.OrderListRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.ReplaceRequest;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;

import java.util.List;

/**
 * A command for the cluster: the call on the SBE client, and the fields that the gateway needs after sending it. A
 * command owns its request object, which must not change after submission. {@link OrderInfo#NONE} marks an absent
 * number.
 */
public sealed interface ClusterCommand
{
    /** A call on the SBE client, with its arguments bound. */
    @FunctionalInterface
    interface Request
    {
        /**
         * Sends the request and returns the client's result: a correlation id, or a negative number.
         *
         * @throws IllegalArgumentException if the protocol cannot encode it.
         */
        long sendTo(ExchangeCommands client);

        /** Wraps the request with the API key that asked for it and an optional reason, for the audit record. */
        default Request by(final String requestedBy, final String reason)
        {
            return (client) -> client.attributed(requestedBy, reason, this::sendTo);
        }
    }

    /** An admin or cashier command. The exchange can record who requested it. */
    sealed interface Change extends ClusterCommand permits CancelOrder, MoveMoney, PlainCommand
    {
        /** Attributes the command to an API key, with a reason that may be null. */
        ClusterCommand by(String requestedBy, String reason);
    }

    /** A command that changes or ends one open order. */
    sealed interface OrderChange extends ClusterCommand permits AmendOrder, CancelOrder, ReplaceOrder
    {
        /** {@link OrderInfo#NONE} if a client order id identifies the order. */
        long orderId();

        String origClientOrderId();

        int instrumentId();

        /** The same command for another order. */
        OrderChange ofOrder(long otherOrderId);
    }

    Request request();

    /**
     * The account concerned, or {@link OrderInfo#NONE}. An account's commands are sent in the order of their arrival.
     */
    long accountId();

    /** The command's name in logs. */
    default String name()
    {
        return getClass().getSimpleName();
    }

    /**
     * A label that distinguishes this command from the others that the same HTTP request may send. It is part of the
     * command's idempotency key, so it must be equal in every copy of the request. Null for a query, which needs no
     * key.
     */
    default String step()
    {
        return name() + ' ' + accountId();
    }

    /** The client's id for the command, for logs; null if it has none. */
    default String requestId()
    {
        return null;
    }

    /**
     * The same command without its strategy tags and cancel id, for a cluster below feature level 6. Null if it has
     * none. The orders lose their tags in place, so call it only after the cluster has rejected this command.
     */
    default ClusterCommand untagged()
    {
        return null;
    }

    /** Whether the cluster must report each fill. All of the gateway's users wait behind those reports. */
    default boolean needsFills()
    {
        return null != newOrder();
    }

    /** The single order that the command places; null if it places none or several. */
    default NewOrder newOrder()
    {
        return null;
    }

    /**
     * Whether the outcome is held back until the read model shows the command's effect, because the response or the
     * next request reads that effect from the model. True for reference data, fees, accounts and mass cancels.
     */
    default boolean awaitsModel()
    {
        return false;
    }

    /**
     * Whether the command targets one order, so that the cluster replies with execution reports instead of one result.
     */
    default boolean isOfOneOrder()
    {
        return null != newOrder() || this instanceof CancelOrder || this instanceof AmendOrder ||
            this instanceof QueryOrder;
    }

    /** Whether the command places orders: a new order, a replacement or an order list. */
    default boolean isPlacement()
    {
        return null != newOrder() || this instanceof NewOrderList;
    }

    /** Whether the command targets an order list, so that the cluster replies with a report per order. */
    default boolean isOfOrderList()
    {
        return this instanceof NewOrderList || this instanceof CancelOrderList;
    }

    /**
     * Places an order.
     *
     * @param trailingDelta the distance of a trailing stop in basis points, or 0.
     * @param mayReuseId whether the client order id may be that of a cancelled order.
     * @param needsFills whether the response lists the fills. The read model keeps too few to supply them.
     */
    record NewOrder(OrderRequest terms, int trailingDelta, boolean mayReuseId, boolean needsFills)
        implements ClusterCommand
    {
        public NewOrder(final OrderRequest terms, final int trailingDelta, final boolean mayReuseId)
        {
            this(terms, trailingDelta, mayReuseId, true);
        }

        @Override
        public NewOrder untagged()
        {
            final boolean hasTags = OrderRequest.NULL_VALUE != terms.strategyId() || 0 != terms.strategyType();

            return !hasTags ? null : new NewOrder(
                terms.strategyId(OrderRequest.NULL_VALUE).strategyType(0), trailingDelta, mayReuseId, needsFills);
        }

        @Override
        public Request request()
        {
            if (0 != trailingDelta)
            {
                return (client) -> mayReuseId ? client.newTrailingStopAgain(terms, trailingDelta) :
                    client.newTrailingStop(terms, trailingDelta);
            }
            return (client) -> mayReuseId ? client.newOrderAgain(terms) : client.newOrder(terms);
        }

        @Override
        public long accountId()
        {
            return terms.accountId();
        }

        @Override
        public String requestId()
        {
            return terms.clientOrderId().toString();
        }

        @Override
        public String step()
        {
            return mayReuseId ? "NewOrderAgain" : "NewOrder";
        }

        @Override
        public NewOrder newOrder()
        {
            return this;
        }
    }

    /**
     * Places an order list atomically.
     *
     * @param orders the orders of {@code terms}, as single commands.
     */
    record NewOrderList(OrderListRequest terms, List<NewOrder> orders) implements ClusterCommand
    {
        @Override
        public NewOrderList untagged()
        {
            boolean hasTags = false;
            for (final NewOrder order : orders)
            {
                hasTags |= null != order.untagged();
            }

            return hasTags ? this : null;
        }

        @Override
        public Request request()
        {
            return (client) -> client.newOrderList(terms);
        }

        @Override
        public long accountId()
        {
            return orders.get(0).accountId();
        }
    }

    /**
     * Cancels an order and places its replacement atomically. {@code origClientOrderId} identifies the old order if
     * {@code orderId} is absent.
     */
    record ReplaceOrder(long orderId, String origClientOrderId, NewOrder newOrder, String cancelId)
        implements OrderChange
    {
        public ReplaceOrder(final long orderId, final String origClientOrderId, final NewOrder newOrder)
        {
            this(orderId, origClientOrderId, newOrder, null);
        }

        @Override
        public int instrumentId()
        {
            return newOrder.terms().instrumentId();
        }

        @Override
        public ReplaceOrder ofOrder(final long otherOrderId)
        {
            return new ReplaceOrder(otherOrderId, null, newOrder, cancelId);
        }

        @Override
        public ReplaceOrder untagged()
        {
            return null != newOrder.untagged() || null != cancelId ?
                new ReplaceOrder(orderId, origClientOrderId, newOrder) : null;
        }

        @Override
        public Request request()
        {
            return (client) -> client.replaceOrder(new ReplaceRequest()
                .order(newOrder.terms()).orderId(orderId).origClientOrderId(origClientOrderId)
                .cancelClientOrderId(cancelId));
        }

        @Override
        public long accountId()
        {
            return newOrder.accountId();
        }

        @Override
        public String requestId()
        {
            return newOrder.requestId();
        }
    }

    /**
     * Reduces an order's quantity, keeping its queue priority.
     *
     * @param origClientOrderId identifies the order if {@code orderId} is absent.
     * @param quantity the new total quantity.
     * @param clientOrderId the order's new client order id, or null to keep the current one.
     */
    record AmendOrder(
        long accountId,
        int instrumentId,
        long orderId,
        String origClientOrderId,
        long quantity,
        String clientOrderId) implements OrderChange
    {
        @Override
        public AmendOrder ofOrder(final long otherOrderId)
        {
            return new AmendOrder(accountId, instrumentId, otherOrderId, null, quantity, clientOrderId);
        }

        @Override
        public Request request()
        {
            return (client) -> null == clientOrderId ?
                client.amendOrderQuantity(accountId, instrumentId, orderId, origClientOrderId, quantity) :
                client.amendAndRenameOrder(
                    accountId, instrumentId, orderId, origClientOrderId, quantity, clientOrderId);
        }

        @Override
        public String requestId()
        {
            return origClientOrderId;
        }
    }

    /**
     * Cancels an order. {@code origClientOrderId} identifies it if {@code orderId} is absent.
     *
     * @param requestedBy the API key of the staff member who cancels it; null if its owner does.
     */
    record CancelOrder(
        long accountId,
        int instrumentId,
        long orderId,
        String origClientOrderId,
        String cancelId,
        String requestedBy,
        String reason) implements Change, OrderChange
    {
        public CancelOrder(
            final long accountId,
            final int instrumentId,
            final long orderId,
            final String clientOrderId,
            final String cancelId)
        {
            this(accountId, instrumentId, orderId, clientOrderId, cancelId, null, null);
        }

        public CancelOrder(final long accountId, final int instrumentId, final long orderId, final String clientOrderId)
        {
            this(accountId, instrumentId, orderId, clientOrderId, null);
        }

        @Override
        public CancelOrder ofOrder(final long otherOrderId)
        {
            return new CancelOrder(accountId, instrumentId, otherOrderId, null, cancelId, requestedBy, reason);
        }

        @Override
        public CancelOrder untagged()
        {
            return null == cancelId ? null :
                new CancelOrder(accountId, instrumentId, orderId, origClientOrderId, null, requestedBy, reason);
        }

        @Override
        public CancelOrder by(final String requester, final String why)
        {
            return new CancelOrder(accountId, instrumentId, orderId, origClientOrderId, cancelId, requester, why);
        }

        @Override
        public Request request()
        {
            final Request cancel =
                (client) -> client.cancelOrder(accountId, instrumentId, orderId, origClientOrderId, cancelId);

            return null == requestedBy ? cancel : cancel.by(requestedBy, reason);
        }

        @Override
        public String requestId()
        {
            return origClientOrderId;
        }
    }

    /** Cancels the open orders of a list. {@code clientListId} identifies the list if {@code orderListId} is absent. */
    record CancelOrderList(long accountId, int instrumentId, long orderListId, String clientListId, String cancelId)
        implements ClusterCommand
    {
        @Override
        public CancelOrderList untagged()
        {
            return null == cancelId ? null :
                new CancelOrderList(accountId, instrumentId, orderListId, clientListId, null);
        }

        @Override
        public Request request()
        {
            return (client) -> client.cancelOrderList(accountId, instrumentId, orderListId, clientListId, cancelId);
        }
    }

    /**
     * Cancels all open orders of an account in one instrument.
     *
     * @param side null for both.
     * @param collector receives the cancelled orders. It is complete when the outcome arrives, unless the read model
     *     has stalled.
     */
    record MassCancel(long accountId, int instrumentId, Side side, MassCancelCollector collector)
        implements ClusterCommand
    {
        public MassCancel(final long accountId, final int instrumentId)
        {
            this(accountId, instrumentId, null, new MassCancelCollector());
        }

        @Override
        public boolean awaitsModel()
        {
            return true;
        }

        @Override
        public Request request()
        {
            return (client) -> client.massCancel(accountId, instrumentId, side);
        }
    }

    /**
     * Queries the cluster itself for an order, such as one that the read model has evicted. {@code clientOrderId}
     * identifies the order if {@code orderId} is absent.
     */
    record QueryOrder(long accountId, int instrumentId, long orderId, String clientOrderId) implements ClusterCommand
    {
        @Override
        public Request request()
        {
            return (client) -> client.queryOrder(accountId, instrumentId, orderId, clientOrderId);
        }

        @Override
        public String step()
        {
            return null;
        }
    }

    /**
     * Records in the cluster a reject that the gateway has decided. Later copies of the request get this reject too,
     * unless the cluster already has a result for the request.
     *
     * @param key the idempotency key of the command that is not sent.
     * @param code the reject code for later copies of the request.
     */
    record RejectRequest(long accountId, RequestKey key, RejectCode code) implements ClusterCommand
    {
        @Override
        public Request request()
        {
            return (client) -> client.rejectRequest(key, code);
        }

        @Override
        public String step()
        {
            return null;
        }
    }

    /**
     * Transfers, holds or releases funds. The fields other than {@code request} serve to explain a reject.
     *
     * @param name the command's name in logs.
     * @param toAccountId the receiving account, or {@link OrderInfo#NONE}.
     * @param assetId 0 if the id of a hold implies the asset.
     * @param amount in minor units, without a sign.
     * @param requestId unique per account.
     */
    record MoveMoney(
        String name, long accountId, long toAccountId, int assetId, long amount, String requestId, Request request)
        implements Change
    {
        @Override
        public MoveMoney by(final String requestedBy, final String reason)
        {
            return new MoveMoney(
                name, accountId, toAccountId, assetId, amount, requestId, request.by(requestedBy, reason));
        }
    }

    /**
     * A command of which the gateway needs only the result.
     *
     * @param name the command's name in logs.
     * @param accountId the account concerned, or {@link OrderInfo#NONE}.
     */
    record PlainCommand(String name, long accountId, boolean awaitsModel, Request request) implements Change
    {
        @Override
        public PlainCommand by(final String requestedBy, final String reason)
        {
            return new PlainCommand(name, accountId, awaitsModel, request.by(requestedBy, reason));
        }
    }
}
