package io.lockstep.gateway.cluster;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.OrderListRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.ReplaceRequest;
import io.lockstep.client.RequestKey;
import io.lockstep.gateway.model.CancelCollector;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.RejectCode;

import java.util.List;

/**
 * What the gateway can ask the cluster to do: a request of the client, and what the gateway needs of it after it was
 * sent. Each command has a request of its own, which must not change once the command is submitted.
 * {@link OrderState#NONE} is a number that is not given.
 */
public sealed interface ClusterCommand
{
    /** A request of the client that is ready to be sent. */
    @FunctionalInterface
    interface Request
    {
        /**
         * Send it.
         *
         * @param client to send it with.
         * @return what the client's method returns.
         * @throws IllegalArgumentException when the protocol cannot carry it.
         */
        long sendTo(ExchangeCommands client);

        /**
         * The same request, with who asks for it.
         *
         * @param requestedBy name of the key.
         * @param reason      for people to read; may be null.
         * @return the request.
         */
        default Request by(final String requestedBy, final String reason)
        {
            return (client) -> client.attributed(requestedBy, reason, this::sendTo);
        }
    }

    /** A command that is not about single orders. The exchange can record who asked for it. */
    sealed interface Change extends ClusterCommand permits MoveMoney, PlainCommand
    {
        /**
         * The same command, with who asks for it.
         *
         * @param requestedBy name of the key.
         * @param reason      for people to read; may be null.
         * @return the command.
         */
        ClusterCommand by(String requestedBy, String reason);
    }

    /**
     * What is sent.
     *
     * @return the request.
     */
    Request request();

    /**
     * The account that it is about; commands of one account are sent in the order in which they came.
     *
     * @return its id, or {@link OrderState#NONE} for a command that is about no account.
     */
    long accountId();

    /**
     * Name for the log.
     *
     * @return the name.
     */
    default String name()
    {
        return getClass().getSimpleName();
    }

    /**
     * Tells apart the commands that one request may send. It is part of their idempotency keys, so it is the same in
     * every copy of the request.
     *
     * @return the name of the step; null for a query, which needs no key.
     */
    default String step()
    {
        return name() + ' ' + accountId();
    }

    /**
     * What the client called it, for the log.
     *
     * @return the client's id, or null when it has none.
     */
    default String requestId()
    {
        return null;
    }

    /**
     * The single order that it places.
     *
     * @return the order, or null when it places none or several.
     */
    default NewOrder newOrder()
    {
        return null;
    }

    /**
     * Whether the answer waits until the read model shows what the command did, because the answer or the next request
     * needs it.
     *
     * @return true for reference data, fees, accounts and mass cancels.
     */
    default boolean awaitsModel()
    {
        return false;
    }

    /**
     * Whether it is answered by reports on the order that it is about; else one result answers it.
     *
     * @return true for commands and questions on one order.
     */
    default boolean isOfOneOrder()
    {
        return null != newOrder() || this instanceof CancelOrder || this instanceof AmendOrder ||
            this instanceof QueryOrder;
    }

    /**
     * Whether it places orders.
     *
     * @return true for a new order, a replacement and a list.
     */
    default boolean isPlacement()
    {
        return null != newOrder() || this instanceof NewOrderList;
    }

    /**
     * Whether it is answered by a report on each order of a list.
     *
     * @return true for commands on lists.
     */
    default boolean isOfOrderList()
    {
        return this instanceof NewOrderList || this instanceof CancelOrderList;
    }

    /**
     * A new order.
     *
     * @param terms         of the order.
     * @param trailingDelta basis points at which it follows the price, or 0.
     * @param mayReuseId    whether its id may be that of an order which the account has cancelled.
     */
    record NewOrder(OrderRequest terms, int trailingDelta, boolean mayReuseId) implements ClusterCommand
    {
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
     * Orders that depend on each other, all or none.
     *
     * @param terms  of the list and its orders.
     * @param orders the same orders one by one.
     */
    record NewOrderList(OrderListRequest terms, List<NewOrder> orders) implements ClusterCommand
    {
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
     * An order to end and another to take its place, both or neither.
     *
     * @param orderId           of the order to end, or none.
     * @param origClientOrderId of the order to end when the id is none.
     * @param newOrder          to take its place.
     */
    record ReplaceOrder(long orderId, String origClientOrderId, NewOrder newOrder) implements ClusterCommand
    {
        @Override
        public Request request()
        {
            return (client) -> client.replaceOrder(new ReplaceRequest()
                .order(newOrder.terms()).orderId(orderId).origClientOrderId(origClientOrderId));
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
     * An order to shrink in place.
     *
     * @param accountId         whose order.
     * @param instrumentId      where.
     * @param orderId           of the order, or none.
     * @param origClientOrderId of the order when the id is none.
     * @param quantity          whole quantity that it is to have.
     * @param clientOrderId     that it is to have; null to keep the one that it has.
     */
    record AmendOrder(
        long accountId,
        int instrumentId,
        long orderId,
        String origClientOrderId,
        long quantity,
        String clientOrderId) implements ClusterCommand
    {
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
     * A cancel.
     *
     * @param accountId         whose order.
     * @param instrumentId      where.
     * @param orderId           of the order, or none.
     * @param origClientOrderId of the order when the id is none.
     */
    record CancelOrder(long accountId, int instrumentId, long orderId, String origClientOrderId)
        implements ClusterCommand
    {
        @Override
        public Request request()
        {
            return (client) -> client.cancelOrder(accountId, instrumentId, orderId, origClientOrderId);
        }

        @Override
        public String requestId()
        {
            return origClientOrderId;
        }
    }

    /**
     * The open orders of a list to cancel.
     *
     * @param accountId    whose list.
     * @param instrumentId where.
     * @param orderListId  of the list, or none.
     * @param clientListId of the list when the id is none.
     */
    record CancelOrderList(long accountId, int instrumentId, long orderListId, String clientListId)
        implements ClusterCommand
    {
        @Override
        public Request request()
        {
            return (client) -> client.cancelOrderList(accountId, instrumentId, orderListId, clientListId);
        }
    }

    /**
     * All open orders of an account in an instrument to cancel.
     *
     * @param accountId    whose orders.
     * @param instrumentId where.
     * @param collector    gets the orders; it is complete with the outcome, unless the read model has stalled.
     */
    record MassCancel(long accountId, int instrumentId, CancelCollector collector) implements ClusterCommand
    {
        /** With a collector of its own. */
        public MassCancel(final long accountId, final int instrumentId)
        {
            this(accountId, instrumentId, new CancelCollector());
        }

        @Override
        public boolean awaitsModel()
        {
            return true;
        }

        @Override
        public Request request()
        {
            return (client) -> client.massCancel(accountId, instrumentId, null);
        }
    }

    /**
     * Ask the cluster itself for an order that the read model no longer holds.
     *
     * @param accountId     whose order.
     * @param instrumentId  where.
     * @param orderId       of the order, or none.
     * @param clientOrderId of the order when the id is none.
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
     * A reject that the gateway has decided. It becomes the request's verdict, unless that has one.
     *
     * @param accountId whose request.
     * @param key       of the command that is not sent.
     * @param code      for later copies.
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
     * Money to move, to hold or to give back. A refusal names all but the request.
     *
     * @param name        for the log.
     * @param accountId   whose money.
     * @param toAccountId who receives it, or none.
     * @param assetId     of what; 0 when the id of a hold stands for it.
     * @param amount      minor units, without a sign.
     * @param requestId   unique per account.
     * @param request     that moves it.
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
     * A command of which nothing is needed but its result.
     *
     * @param name        for the log.
     * @param accountId   that it is about, or none.
     * @param awaitsModel whether its answer waits for the read model.
     * @param request     that does it.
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
