package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.CallResult;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.sbe.common.RejectCode;

import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Handles {@code cancelReplace} with two commands: a cancel, and then a new order. */
final class CancelThenPlaceHandler
{
    private static final int BAD_REQUEST = 400;
    private static final int CONFLICT = 409;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int OUTSIDE_OF_WINDOW = -1021;

    private final OrderResource orders;
    private final OrderPreconditions preconditions;

    CancelThenPlaceHandler(final OrderResource orders, final OrderPreconditions preconditions)
    {
        this.preconditions = preconditions;
        this.orders = orders;
    }

    /** The response to one of the two commands. The error is null on success. */
    private record Half(String json, ApiException error)
    {
        static final Half NOT_ATTEMPTED = new Half("null", null);

        boolean isDone()
        {
            return null == error && NOT_ATTEMPTED != this;
        }

        /** Whether a retry of the same request may succeed. */
        boolean isWorthRepeating()
        {
            return null != error && (BAD_REQUEST != error.httpStatus() || OUTSIDE_OF_WINDOW == error.code());
        }

        /** Whether the command's outcome is unknown. */
        boolean isUnknown()
        {
            return null != error && error.isOutcomeUnknown();
        }

        String result()
        {
            return isDone() ? "SUCCESS" : null == error ? "NOT_ATTEMPTED" : "FAILURE";
        }
    }

    /** @param exceeded the error of a rate limit that forbids the new order but not the cancel, or null. */
    CompletableFuture<Void> handle(
        final HttpCall call, final CancelReplaceResource.Replacement wanted, final ApiException exceeded)
    {
        final boolean isTooMany = null != exceeded && wanted.stopsOnFailure();

        return attempt(call, (part) -> orders.cancel(part, wanted.cancel())).thenCompose((cancelled) ->
        {
            if (cancelled.isWorthRepeating())
            {
                throw cancelled.error();
            }
            if (!cancelled.isDone() && wanted.stopsOnFailure())
            {
                reply(call, cancelled, Half.NOT_ATTEMPTED, isTooMany ? exceeded : null);

                return completedFuture(null);
            }

            // The cluster gives every copy of the request the same result for its cancel, so every copy sends the same
            // new order.
            final NewOrder next =
                new NewOrder(wanted.order().terms(), wanted.order().trailingDelta(), cancelled.isDone());

            return attempt(call, (part) -> requireRoom(part, next, exceeded)
                .thenCompose((ignored) -> orders.place(part, wanted.instrument(), next, wanted.detail())))
                .thenAccept((placed) ->
                {
                    if (null != exceeded && exceeded == placed.error())
                    {
                        reply(call, cancelled, placed, isTooMany ? exceeded : null);
                    }
                    else
                    {
                        answer(call, cancelled, placed);
                    }
                });
        });
    }

    /** Records the reject, so that a copy of the request cannot place the order once the limit allows it. */
    private CompletableFuture<Void> requireRoom(final HttpCall call, final NewOrder order, final ApiException exceeded)
    {
        return null == exceeded ? completedFuture(null) :
            preconditions.recordReject(call, order, RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS).thenAccept((verdict) ->
            {
                // Fail only if the verdict is this reject. Any other verdict is that of an earlier copy of the
                // request. That copy may have placed the order, so the request must continue.
                if (ClusterFacade.isRejected(verdict) && RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS == verdict.reject())
                {
                    throw exceeded;
                }
            });
    }

    private static CompletableFuture<Half> attempt(final HttpCall call, final Router.Handler command)
    {
        return call.handlePart(0, command).thenApply((response) -> new Half(response.json(), response.error()));
    }

    private static void answer(final HttpCall call, final Half cancelled, final Half placed)
    {
        if (cancelled.isDone() && placed.isWorthRepeating() && null == placed.error().reject())
        {
            // The cluster has neither applied nor rejected the new order for this copy of the request. Another copy may
            // have placed the order, or may still place it.
            call.fail(ApiErrors.outcomeUnknown());
            return;
        }
        // Do not report a definite failure here: the client would place a second order.
        if (placed.isUnknown() || !cancelled.isDone() && placed.isWorthRepeating())
        {
            call.fail(placed.error());
            return;
        }
        reply(call, cancelled, placed, null);
    }

    /** The response to two definite results. It has the status 429 if {@code tooMany} is not null. */
    private static void reply(final HttpCall call, final Half cancelled, final Half placed, final ApiException tooMany)
    {
        if (call.tryReply(new CallResult.Replaced(cancelled.error(), placed.error(), placed.isDone())))
        {
            return;
        }
        if (cancelled.isDone() && placed.isDone())
        {
            call.reply(write(new JsonWriter(), cancelled, placed));
            return;
        }
        final boolean isHalfDone = cancelled.isDone() || placed.isDone();
        final JsonWriter json = new JsonWriter().beginObject()
            .field("code", isHalfDone ? -2021 : -2022)
            .field("msg", isHalfDone ? "Order cancel-replace partially failed." : "Order cancel-replace failed.")
            .name("data");
        if (null != tooMany)
        {
            call.header("Retry-After", tooMany.retryAfterSeconds());
        }
        call.reply(
            null != tooMany ? TOO_MANY_REQUESTS : isHalfDone ? CONFLICT : BAD_REQUEST,
            write(json, cancelled, placed).endObject());
    }

    private static JsonWriter write(final JsonWriter json, final Half cancelled, final Half placed)
    {
        return json.beginObject()
            .field("cancelResult", cancelled.result())
            .field("newOrderResult", placed.result())
            .name("cancelResponse").json(cancelled.json())
            .name("newOrderResponse").json(placed.json())
            .endObject();
    }
}
