package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.json.JsonWriter;

import java.util.concurrent.CompletableFuture;

/**
 * Handles {@code cancelReplace} in mode {@code ALLOW_FAILURE} with two commands: a cancel, and then a new order even if
 * the cancel was rejected.
 */
final class CancelThenPlaceHandler
{
    private static final int BAD_REQUEST = 400;
    private static final int CONFLICT = 409;
    private static final int BUSY = -1001;
    private static final int OUTSIDE_OF_WINDOW = -1021;

    private final OrderResource orders;

    CancelThenPlaceHandler(final OrderResource orders)
    {
        this.orders = orders;
    }

    /** The response to one of the two commands. The error is null on success. */
    private record Half(String json, ApiException error)
    {
        boolean isDone()
        {
            return null == error;
        }

        /** Whether a retry of the same request may succeed. */
        boolean isWorthRepeating()
        {
            return !isDone() && (BAD_REQUEST != error.httpStatus() || OUTSIDE_OF_WINDOW == error.code());
        }

        /** Whether the command's outcome is unknown. */
        boolean isUnknown()
        {
            return !isDone() && error.httpStatus() >= 500 && BUSY != error.code();
        }

        String result()
        {
            return isDone() ? "SUCCESS" : "FAILURE";
        }
    }

    CompletableFuture<Void> handle(
        final HttpCall call,
        final OrderResource.Cancellation old,
        final NewOrder order,
        final OrderJsonWriter.Detail detail)
    {
        return attempt(call, (part) -> orders.cancel(part, old)).thenCompose((cancelled) ->
        {
            if (cancelled.isWorthRepeating())
            {
                throw cancelled.error();
            }
            // The cluster gives every copy of the request the same result for its cancel, so every copy sends the same
            // new order.
            final NewOrder next = new NewOrder(order.terms(), order.trailingDelta(), cancelled.isDone());
            return attempt(call, (part) -> orders.place(part, old.instrument(), next, detail))
                .thenAccept((placed) -> answer(call, cancelled, placed));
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
        call.reply(isHalfDone ? CONFLICT : BAD_REQUEST, write(json, cancelled, placed).endObject());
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
