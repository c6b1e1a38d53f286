package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.CallResult;
import io.lockstep.gateway.api.OrderIdentifier;
import io.lockstep.gateway.api.order.CancelReplaceResource;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.fix.order.EvictedOrderFinder.ClosedOrder;
import io.lockstep.gateway.fix.order.OrderChangePlanner.RacingFill;
import io.lockstep.gateway.fix.order.OrderTranslator.Route;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.order.ChainRole;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.lockstep.gateway.fix.order.OrderTags.CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.LAST_RPT_REQUESTED;
import static io.lockstep.gateway.fix.order.OrderTags.MASS_CANCEL_REQUEST_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.MASS_STATUS_REQ_ID;
import static io.lockstep.gateway.fix.order.OrderTags.MASS_STATUS_REQ_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_STATUS_REQ_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_PRICE_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.POSS_RESEND;
import static io.lockstep.gateway.fix.order.OrderTags.PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.RECV_WINDOW;
import static io.lockstep.gateway.fix.order.OrderTags.SIDE;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;
import static io.lockstep.gateway.fix.order.OrderTags.TOTAL_AFFECTED_ORDERS;
import static io.lockstep.gateway.fix.order.OrderTags.TOT_NUM_REPORTS;
import static io.lockstep.gateway.fix.order.OrderTags.TRANSACT_TIME;

/**
 * Handles one order message: it calls the HTTP route, and sends the replies that the event stream will not produce. It
 * starts on the session's event loop and continues on any thread. Every path ends in one call of {@link #finish}.
 */
final class OrderMessageHandler
{
    private static final int UNKNOWN_ORDER_CODE = -2013;
    private static final int RECV_WINDOW_SCALE = 3;
    /** The core keeps a traded order's id for three minutes. This leaves a minute of that for the time in flight. */
    private static final long MAX_RESEND_AGE_US = TimeUnit.MINUTES.toMicros(2);

    private final OrderSessions shared;
    private final FixSession session;
    private final ReportQueue queue;
    private final RequestScheduler scheduler;
    private final RejectWriter rejects;
    private final ChainHints hints;
    private final long connectionId;
    private final FixMessage message;
    private final boolean isPlain;
    /** Whether the message is a new order (D) or a replace (G) whose ClOrdID may be an earlier id of a chain. */
    private final boolean mayNameChain;
    /** Null unless the message places an order whose fields are echoed. */
    private final byte[] memo;
    /** The ClOrdID of the new order, once it is under way. Confined to the event loop. */
    private String placedId;
    /** Each call needs an idempotency key of its own. Confined to the event loop. */
    private int callCount;
    private volatile boolean mayRepeatOrder;

    /** What the handlers of one session share. */
    record Context(
        OrderSessions shared,
        FixSession session,
        ReportQueue queue,
        RequestScheduler scheduler,
        RejectWriter rejects,
        ChainHints hints,
        long connectionId)
    {
    }

    OrderMessageHandler(final Context context, final FixMessage message)
    {
        this.shared = context.shared();
        this.session = context.session();
        this.queue = context.queue();
        this.scheduler = context.scheduler();
        this.rejects = context.rejects();
        this.hints = context.hints();
        this.connectionId = context.connectionId();
        this.message = message;
        this.isPlain = FixProfile.PLAIN == session.profile();
        this.mayNameChain = isPlain && placesPlainOrder() &&
            shared.replacedIds.contains(session.key().accountId(), message.required(CL_ORD_ID));
        this.memo = EchoCodec.isOn(session) && placesPlainOrder() ? EchoCodec.memoOf(message) : null;
    }

    /** Returns the task that starts the request; null for a type that the profile lacks. Throws for a bad message. */
    Runnable parse()
    {
        if (isPlain && placesPlainOrder())
        {
            hints.onReused(message.required(CL_ORD_ID));
        }
        return switch (message.type())
        {
            case "D" -> newOrder();
            case "F" -> cancel();
            case "q" -> massCancel();
            case "G" -> isPlain ? change() : null;
            case "H" -> isPlain ? status() : null;
            case "AF" -> isPlain ? massStatus() : null;
            case "XCN" -> isPlain ? null : cancelAndNew();
            case "XAK" -> isPlain ? null : command(
                OrderTranslator.amend(message, null, message.optional(ORDER_QTY)), orderKey(),
                (error) -> answer(rejects.amend(message, error)));
            case "E" -> isPlain ? null : command(
                OrderListTranslator.newList(message), Report.listKey(message.required(CL_LIST_ID)),
                (error) -> answer(rejects.list(message, error)));
            case "XLQ" -> isPlain ? null : limits();
            default -> null;
        };
    }

    /** Only the plain profile can mark a message as resent. */
    boolean placesPlainOrder()
    {
        return "D".equals(message.type()) || "G".equals(message.type());
    }

    /**
     * Whether the request must run alone. That is so if it reads before it sends a command, or sends several commands,
     * because a later request could overtake it. An order that reuses an id may turn out to need a second command, so a
     * cancel that may refer to that order must wait too.
     */
    boolean isExclusive()
    {
        return switch (message.type())
        {
            case "D" -> message.has(PEG_PRICE_TYPE) && message.has(PRICE) || mayNameChain;
            case "F" -> !OrderTranslator.isDirectCancel(message) ||
                scheduler.isPlacing(message.optional(ORIG_CL_ORD_ID));
            case "XLQ" -> false;
            default -> true;
        };
    }

    private String orderKey()
    {
        return Report.orderKey(message.required(CL_ORD_ID));
    }

    private Runnable newOrder()
    {
        final Runnable place = command(OrderTranslator.newOrder(message, session.profile()), orderKey(), (error) ->
        {
            if (isPlain && RejectCode.DUPLICATE_CLIENT_ORDER_ID == error.reject())
            {
                lookUp(new OrderIdentifier(OrderInfo.NONE, message.required(CL_ORD_ID)), error, (first) ->
                    rejectOrder(error, first.order()));
            }
            else
            {
                rejectOrder(error, null);
            }
        });
        return () ->
        {
            placedId = message.required(CL_ORD_ID);
            scheduler.onPlacing(placedId);
            unlessChainIsOpen(place, this::rejectOrder);
        };
    }

    /** @param first the order that has the ClOrdID already, or null if the model knows none. */
    private void rejectOrder(final ApiException error, final OrderInfo first)
    {
        if (null != first)
        {
            answer(rejects.duplicate(message, error, first, shared.port.referenceData()));
        }
        else if (mayRepeatOrder)
        {
            // The first attempt may have traded, so the reply must not say that the order is rejected.
            rejectMessage(error);
        }
        else
        {
            answer(rejects.order(message, error));
        }
    }

    private void unlessChainIsOpen(final Runnable request, final BiConsumer<ApiException, OrderInfo> onDuplicate)
    {
        if (!mayNameChain)
        {
            request.run();
            return;
        }
        final OrderIdentifier name = new OrderIdentifier(OrderInfo.NONE, message.required(CL_ORD_ID));
        lookUp(name, ApiErrors.busy("the read model is behind"), (found) ->
        {
            if (OrderChangePlanner.isOpen(found.order()) && !name.clientOrderId().equals(found.order().clientOrderId()))
            {
                onDuplicate.accept(RejectCodeMapper.errorOf(RejectCode.DUPLICATE_CLIENT_ORDER_ID,
                    RejectCodeMapper.Request.COMMAND, "the id belongs to the open order " + found.order().orderId()),
                    found.order());
            }
            else
            {
                queue.execute(request);
            }
        });
    }

    /** A request whose success the event stream reports. */
    private Runnable command(final Route route, final String ackKey, final Consumer<ApiException> onReject)
    {
        return command(route, ackKey, (result) -> {}, onReject);
    }

    private Runnable command(
        final Route route,
        final String ackKey,
        final Consumer<CallResult> onSuccess,
        final Consumer<ApiException> onReject)
    {
        return () ->
        {
            queue.await(ackKey);
            call(route, (result) ->
            {
                if (result instanceof CallResult.Failed failed)
                {
                    queue.forget(ackKey);
                    fail(failed.error(), onReject);
                    return;
                }
                onSuccess.accept(result);
                finish();
            });
        };
    }

    private void fail(final ApiException error, final Consumer<ApiException> onReject)
    {
        if (error.isOutcomeUnknown())
        {
            // Log out, because FIX has no message for an unknown outcome, and any reject would prompt the client to
            // send a second order.
            queue.logOut(error.code() + " the outcome of MsgSeqNum " + message.seqNum() + " is unknown");
            finish();
        }
        else if (!isPlain && error.code() <= -1100 && error.code() >= -1199)
        {
            // Binance's codes for a malformed request.
            rejectMessage(error);
        }
        else
        {
            onReject.accept(error);
        }
    }

    private Runnable cancel()
    {
        final Route route = OrderTranslator.cancel(message);
        final String ackKey = Report.cancelKey(message.required(CL_ORD_ID));
        if (!isPlain)
        {
            return command(route, ackKey, (error) -> answer(rejects.cancel(message, error)));
        }
        final OrderIdentifier name = oldOrder();
        final OrderIdentifier hint = new OrderIdentifier(hints.latestOf(name.orderId()), name.clientOrderId());
        return command(hint.equals(name) ? route : OrderTranslator.cancel(message, hint), ackKey, (error) ->
            lookUp(name, error, (found) ->
            {
                if (isOfOldOrder(error) && OrderChangePlanner.isOpen(found.order()) && !found.isAmbiguous() &&
                    found.hasOtherIds(hint))
                {
                    final OrderIdentifier latest = new OrderIdentifier(found.order().orderId(), null);
                    queue.execute(command(OrderTranslator.cancel(message, latest), ackKey, this::rejectChange));
                }
                else
                {
                    rejectChange(error, found);
                }
            }));
    }

    /** Corrects the error: the core compares both ids with a chain's first order, but they may match its last. */
    private ApiException withClosedChain(final ApiException error, final FoundOrder found)
    {
        if (!"F".equals(message.type()) || RejectCode.UNKNOWN_ORDER != error.reject() || !oldOrder().hasBoth() ||
            found.isAmbiguous() || OrderChangePlanner.isOpen(found.order()))
        {
            return error;
        }
        final boolean isEvicted = null == found.order();
        return RejectCodeMapper.errorOf(
            isEvicted ? RejectCode.UNKNOWN_ORDER : RejectCode.ORDER_ALREADY_CLOSED, RejectCodeMapper.Request.CANCEL,
            isEvicted ? "no open order has these ids" : "order " + found.order().orderId() + " has already closed");
    }

    private void rejectChange(final ApiException error)
    {
        lookUp(oldOrder(), error, (found) -> rejectChange(error, found));
    }

    /** Rejects a cancel or replace with its order's status. The core may know that even if the model evicted it. */
    private void rejectChange(final ApiException error, final FoundOrder found)
    {
        final OrderIdentifier name = oldOrder();
        final String acceptedId = hints.acceptedIdOf(name.clientOrderId());
        if (null != acceptedId && (null == found.order() || found.isAmbiguous()))
        {
            // The request was pipelined behind a change that has since been rejected (FIX 4.4, matrix D.2.c).
            lookUp(new OrderIdentifier(name.orderId(), acceptedId), error, (kept) -> rejectWithId(error, kept));
            return;
        }
        if ("G".equals(message.type()) && null != found.order())
        {
            hints.onRejected(message.required(CL_ORD_ID), found.order().clientOrderId());
        }
        final Instrument instrument = shared.port.referenceData().instrument(message.required(SYMBOL));
        final boolean isUnknownToCore =
            "F".equals(message.type()) && RejectCode.UNKNOWN_ORDER == error.reject() && !name.hasBoth();
        if (null != found.order() || !isOfOldOrder(error) || isUnknownToCore || null == instrument ||
            !tryChargeQuery())
        {
            answer(rejects.change(message, withClosedChain(error, found), found.order()));
            return;
        }
        shared.evictedOrders.findClosed(session.key().accountId(), instrument.instrumentId(), name)
            .thenAccept((closed) -> queue.guard(() -> rejectChangeOfEvicted(error, closed)));
    }

    private void rejectWithId(final ApiException error, final FoundOrder kept)
    {
        if (null == kept.order() || kept.isAmbiguous())
        {
            answer(rejects.change(message, error, kept.order()));
            return;
        }
        hints.onRejected(message.required(CL_ORD_ID), kept.order().clientOrderId());
        answer(rejects.changeBehindReject(message, error, kept.order()));
    }

    private void rejectChangeOfEvicted(final ApiException error, final ClosedOrder closed)
    {
        final OrderInfo order = null == closed ? null : closed.order();
        final ApiException reason = withClosedChain(error, new FoundOrder(order, false));
        answer(rejects.change(message, reason, order, null != closed && closed.isOrderIdKnown()));
    }

    /** Only a replace (G) is charged: for an unknown order it sent no command, while a cancel (F) already paid. */
    private boolean tryChargeQuery()
    {
        try
        {
            if ("G".equals(message.type()))
            {
                shared.gate.charge(session.address(), 1);
            }
            return true;
        }
        catch (final ApiException overLimit)
        {
            return false;
        }
    }

    private OrderIdentifier oldOrder()
    {
        return nameOf(OrderTranslator.orderIdOf(message), message.required(ORIG_CL_ORD_ID));
    }

    private static OrderIdentifier nameOf(final String orderId, final String clientOrderId)
    {
        return new OrderIdentifier(
            null == orderId ? OrderInfo.NONE : Math.max(0, Decimals.parse(orderId, 0)), clientOrderId);
    }

    private Runnable cancelAndNew()
    {
        final Route route = OrderTranslator.cancelAndNew(message);
        final String cancelKey = Report.cancelKey(OrderTranslator.cancelIdOf(message));
        return () ->
        {
            queue.await(cancelKey);
            queue.await(orderKey());
            call(route, (result) ->
            {
                if (result instanceof CallResult.Failed failed)
                {
                    queue.forget(cancelKey);
                    queue.forget(orderKey());
                    fail(failed.error(), (error) -> rejectHalves(error, isOfOldOrder(error) ? null : error));
                }
                else if (result instanceof CallResult.Replaced halves)
                {
                    queue.forget(null == halves.cancelError() ? null : cancelKey);
                    queue.forget(halves.isPlaced() ? null : orderKey());
                    rejectHalves(halves.cancelError(), halves.orderError());
                }
                else
                {
                    finish();
                }
            });
        };
    }

    private static boolean isOfOldOrder(final ApiException error)
    {
        return -2011 == error.code();
    }

    /** Rejects a cancel-replace. Each error is null if its half did not fail. */
    private void rejectHalves(final ApiException cancelError, final ApiException orderError)
    {
        if (null != cancelError)
        {
            queue.add(rejects.cancel(message, cancelError));
        }
        if (null != orderError)
        {
            queue.add(rejects.order(message, orderError));
        }
        finish();
    }

    private Runnable change()
    {
        // Translated once here, so that a malformed order is rejected before anything is read.
        OrderTranslator.newOrder(message, session.profile());
        message.required(ORDER_QTY);
        final OrderIdentifier name = oldOrder();
        return () -> unlessChainIsOpen(
            () -> withLevel((isAtLevel8) -> change(name, isAtLevel8, true)), (error, other) -> rejectChange(error));
    }

    private void withLevel(final Consumer<Boolean> consumer)
    {
        shared.level.mayBeAtLevel8(session.key().accountId())
            .thenAccept((isAtLevel8) -> queue.guard(() -> consumer.accept(isAtLevel8)));
    }

    private void change(final OrderIdentifier name, final boolean isAtLevel8, final boolean mayRetry)
    {
        lookUp(name, ApiErrors.busy("the read model is behind"), (found) -> queue.execute(() ->
        {
            final OrderInfo old = found.order();
            final Route route;
            try
            {
                if (found.isAmbiguous())
                {
                    name.requireNames(old, RejectCodeMapper.Request.CANCEL);
                }
                route = OrderChangePlanner.routeOf(
                    message, old, shared.port.referenceData(), racingFillOf(old, isAtLevel8));
            }
            catch (final ApiException error)
            {
                rejectChange(error, found);
                return;
            }
            shared.replacedIds.add(session.key().accountId(), old.clientOrderId());
            final boolean continuesChain = route.params().has(CancelReplaceResource.CONTINUES_CHAIN);
            final Consumer<CallResult> onSuccess = (result) ->
            {
                if (continuesChain && result instanceof CallResult.Applied applied && null != applied.outcome().order())
                {
                    hints.put(old.chainOrderId(), applied.outcome().order().orderId());
                }
            };
            command(route, orderKey(), onSuccess, (error) ->
            {
                if (mayRetry && RejectCode.AMEND_NOT_SMALLER == error.reject())
                {
                    // Fills arrived before the amendment and reached its quantity, so the remainder of the order must
                    // be cancelled.
                    change(name, isAtLevel8, false);
                }
                else
                {
                    rejectChange(error);
                }
            }).run();
        }));
    }

    private RacingFill racingFillOf(final OrderInfo old, final boolean isAtLevel8)
    {
        return isAtLevel8 || (null != old && old.chainOrderId() != old.orderId()) ? RacingFill.SUBTRACTED :
            shared.gate.isClusterAtLevel7() ? RacingFill.REJECTED : RacingFill.MISSED;
    }

    private Runnable massCancel()
    {
        final Route route = OrderTranslator.openOrders("DELETE", message, MASS_CANCEL_REQUEST_TYPE);
        if (message.has(SIDE))
        {
            route.params().add("side", OrderTranslator.sideOf(message));
        }
        return () -> call(route, (result) ->
        {
            if (result instanceof CallResult.MassCancelled cancelled)
            {
                answer(rejects.massCancelReport(message, message.required(MASS_CANCEL_REQUEST_TYPE))
                    .add(TOTAL_AFFECTED_ORDERS, cancelled.orderCount()));
            }
            else
            {
                fail(((CallResult.Failed)result).error(), (error) -> answer(rejects.massCancel(message, error)));
            }
        });
    }

    private Runnable status()
    {
        final String orderId = OrderTranslator.orderIdOf(message);
        final String clientOrderId = null == orderId ? message.required(CL_ORD_ID) : null;
        message.required(SYMBOL);
        return () -> query(orderId, clientOrderId, (order) ->
            answer((null == order ? rejects.noStatus(message) : statusOf(order))
                .add(ORD_STATUS_REQ_ID, message.optional(ORD_STATUS_REQ_ID))));
    }

    private FixWriter statusOf(final OrderInfo order)
    {
        return shared.newWriter(session).state(order, shared.port.referenceData(), 'I', "0");
    }

    /** The consumer gets the latest order of the chain, or null if there is no such order. */
    private void query(final String orderId, final String clientOrderId, final Consumer<OrderInfo> consumer)
    {
        call(OrderTranslator.query(message.required(SYMBOL), orderId, clientOrderId), (result) ->
        {
            if (result instanceof CallResult.Failed failed && UNKNOWN_ORDER_CODE != failed.error().code())
            {
                rejectMessage(failed.error());
                return;
            }
            final OrderInfo named = result instanceof CallResult.Orders orders ? orders.orders().get(0) : null;
            if (null != named && CloseReason.REPLACED != named.closeReason())
            {
                acceptUnlessPartial(named, consumer);
                return;
            }
            final OrderIdentifier name =
                null == named ? nameOf(orderId, clientOrderId) : new OrderIdentifier(named.chainOrderId(), null);
            lookUp(name, ApiErrors.busy("the read model is behind"), (found) -> follow(named, found.order(), consumer));
        });
    }

    private void acceptUnlessPartial(final OrderInfo order, final Consumer<OrderInfo> consumer)
    {
        shared.evictedOrders.isPartial(order).whenComplete((isPartial, busy) -> queue.guard(() ->
        {
            if (null != busy)
            {
                rejectMessage(ApiErrors.busy("the chain of order " + order.orderId() + " is not known yet"));
            }
            else if (isPartial)
            {
                rejectMessage(ApiErrors.tooFarBack("order " + order.orderId() + " may be the last of a chain whose " +
                    "earlier orders are no longer kept here, and no store has them"));
            }
            else
            {
                consumer.accept(order);
            }
        }));
    }

    /** @param replaced the order that the request names, or null if no order has that id now. */
    private void follow(final OrderInfo replaced, final OrderInfo latest, final Consumer<OrderInfo> consumer)
    {
        if (null == latest && null != replaced)
        {
            queue.execute(() -> followEvicted(replaced, consumer));
            return;
        }
        final int instrumentId = shared.port.referenceData().instrument(message.required(SYMBOL)).instrumentId();
        consumer.accept(null != latest && instrumentId == latest.instrumentId() ? latest : null);
    }

    /** The query route finds a chain's last order in the store, unless it must treat the id as a single order's. */
    private void followEvicted(final OrderInfo replaced, final Consumer<OrderInfo> consumer)
    {
        final Route route =
            OrderTranslator.query(message.required(SYMBOL), Long.toString(replaced.chainOrderId()), null);
        call(route, false, (result) ->
        {
            if (result instanceof CallResult.Orders found && isEndOfChain(found.orders().get(0), replaced))
            {
                consumer.accept(found.orders().get(0));
                return;
            }
            withLevel((isAtLevel8) ->
            {
                if (isAtLevel8)
                {
                    rejectMessage(RejectCodeMapper.errorOf(RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.QUERY,
                        "the order was replaced long ago; while a CQL store answers, ask by the order id in the " +
                        "last ExecID (17) of its chain"));
                }
                else
                {
                    consumer.accept(replaced);
                }
            });
        });
    }

    /** An order that another API replaced is the last of its chain. Only the store or the core can show that. */
    private boolean isEndOfChain(final OrderInfo found, final OrderInfo replaced)
    {
        final boolean isOwnEnd = found instanceof OrderReport report ? ChainRole.NONE == report.chainRole() :
            shared.keepsOrderId() && found.chainOrderId() == replaced.chainOrderId();
        return found.orderId() > replaced.orderId() || found.orderId() == replaced.orderId() && isOwnEnd;
    }

    private Runnable massStatus()
    {
        final Route route = OrderTranslator.openOrders("GET", message, MASS_STATUS_REQ_TYPE);
        final String side = message.has(SIDE) ? OrderTranslator.sideOf(message) : null;
        return () -> call(route, (result) ->
        {
            if (result instanceof CallResult.Failed failed)
            {
                rejectMessage(failed.error());
                return;
            }
            final List<OrderInfo> orders = ((CallResult.Orders)result).orders().stream()
                .filter((order) -> null == side || side.equals(order.side().name())).toList();
            queue.addAll(IntStream.range(0, Math.max(1, orders.size()))
                .<Supplier<FixWriter>>mapToObj((index) -> () ->
                    (orders.isEmpty() ? rejects.noStatus(message) : statusOf(orders.get(index)))
                        .add(MASS_STATUS_REQ_ID, message.required(MASS_STATUS_REQ_ID))
                        .add(TOT_NUM_REPORTS, orders.size())
                        .add(LAST_RPT_REQUESTED, index >= orders.size() - 1))
                .toList());
            finish();
        });
    }

    private Runnable limits()
    {
        final RateUsage messages = new RateUsage(
            "MESSAGES", "SECOND", FixSession.MESSAGE_WINDOW_SECONDS, session.maxMessages(), session.messageCount());
        return () -> call(OrderTranslator.orderCounts(), (result) ->
        {
            if (result instanceof CallResult.Failed failed)
            {
                rejectMessage(failed.error());
                return;
            }
            answer(LimitsWriter.write(session, message, messages, ((CallResult.OrderCounts)result).counts()));
        });
    }

    /**
     * Handles an order that may have been sent before. The gateway forgets ids, so an unknown one does not prove that
     * the order is new.
     *
     * @param isNew whether the message is known to be new, because it fills a gap in the sequence.
     */
    void checkResent(final Runnable place, final boolean isNew)
    {
        mayRepeatOrder = !isNew;
        query(null, message.required(CL_ORD_ID), (order) ->
        {
            if (null != order)
            {
                answer(statusOf(order));
            }
            else if (isNew || !isGuardedByCore())
            {
                placeIf(isNew, place);
            }
            else
            {
                shared.level.isAtLevel9(session.key().accountId())
                    .thenAccept((isAtLevel9) -> queue.guard(() -> placeIf(isAtLevel9 && isGuardedByCore(), place)));
            }
        });
    }

    /** Whether the core, at feature level 9, still knows the order's id if an earlier attempt has traded. */
    private boolean isGuardedByCore()
    {
        // Take the later time, because either clock may be behind, and the message may have waited in a queue.
        final long nowUs = Math.max(message.sendingTimeUs(), session.nowUs());
        return message.isSet(POSS_RESEND) && !session.key().dialect().reusesIdOfClosedOrder() &&
            message.has(TRANSACT_TIME) && nowUs - message.timeUs(TRANSACT_TIME) <= MAX_RESEND_AGE_US;
    }

    private void placeIf(final boolean isSafe, final Runnable place)
    {
        if (isSafe)
        {
            queue.execute(place);
            return;
        }
        rejectMessage(RejectCodeMapper.errorOf(RejectCode.UNKNOWN_ORDER, RejectCodeMapper.Request.QUERY,
            "no order is known as " + message.required(CL_ORD_ID) + ", and this resent message may repeat one that " +
            "is forgotten"));
    }

    /** Reads an order for a reply that must state its status. Without the model it rejects the message. */
    private void lookUp(final OrderIdentifier name, final ApiException fallback, final Consumer<FoundOrder> consumer)
    {
        final long accountId = session.key().accountId();
        shared.port.read(
            new Caller(Caller.Lane.CANCEL, accountId),
            (model) ->
            {
                final AccountView account = model.account(accountId);
                queue.guard(() -> consumer.accept(null == account ? FoundOrder.NONE : FoundOrder.of(name, account)));
                return null;
            },
            () ->
            {
                rejectMessage(fallback);
                return null;
            },
            Runnable::run);
    }

    private void call(final Route route, final Consumer<CallResult> consumer)
    {
        call(route, isPlain, consumer);
    }

    private void call(final Route route, final boolean namesExactOrder, final Consumer<CallResult> consumer)
    {
        if (!session.isOpen())
        {
            finish();
            return;
        }
        final long expiresAtUs = !message.has(RECV_WINDOW) ? Long.MAX_VALUE :
            message.sendingTimeUs() + Math.max(0, Decimals.parse(message.required(RECV_WINDOW), RECV_WINDOW_SCALE));
        route.params().connectionId(connectionId);
        route.params().memo(memo);
        route.params().namesExactOrder(namesExactOrder);
        shared.gate.dispatch(
            new ApiRequestFilter.SessionRequest(
                route.method(), route.path(), route.params(), session.key(), session.address(),
                rejects.idOf(message) + '-' + callCount++, expiresAtUs, route.waivesDialect()),
            (result) -> queue.guard(() ->
            {
                consumer.accept(result);
                if (result instanceof CallResult.Failed failed && failed.error().isBan())
                {
                    queue.logOut(failed.error().getMessage());
                }
            }));
    }

    private void rejectMessage(final ApiException error)
    {
        queue.execute(() -> session.reject(message, error));
        finish();
    }

    private void answer(final FixWriter reply)
    {
        queue.add(reply);
        finish();
    }

    private void finish()
    {
        queue.execute(() ->
        {
            scheduler.onPlacingEnd(placedId);
            scheduler.finish();
        });
    }
}
