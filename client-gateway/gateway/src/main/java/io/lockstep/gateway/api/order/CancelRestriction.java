package io.lockstep.gateway.api.order;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderStatus;

import java.util.List;

/** The status that an open order must have to be cancelled. */
public enum CancelRestriction
{
    NONE(null),
    ONLY_NEW("NEW"),
    ONLY_PARTIALLY_FILLED("PARTIALLY_FILLED");

    private static final String PARAMETER = "cancelRestrictions";
    private static final List<CancelRestriction> CHOICES = List.of(ONLY_NEW, ONLY_PARTIALLY_FILLED);

    private final String status;

    CancelRestriction(final String status)
    {
        this.status = status;
    }

    static CancelRestriction of(final Params params)
    {
        return params.optionalChoice(PARAMETER, CHOICES, NONE, () ->
            ApiErrors.invalid(PARAMETER, "must be ONLY_NEW or ONLY_PARTIALLY_FILLED")
            .forBinanceKeys(-1145, "Invalid cancelRestrictions"));
    }

    /** Rejects an open order with another status. A closed order passes, and the exchange rejects its cancel. */
    void requireMet(final OrderInfo order)
    {
        if (NONE != this && isOpen(order.status()) && !status.equals(OrderJsonWriter.status(order)))
        {
            throw violated(order);
        }
    }

    private ApiException violated(final OrderInfo order)
    {
        return ApiErrors.badRequest(
            -2011, "Order was not canceled due to cancel restrictions.",
            PARAMETER + ": " + this + ", but order " + order.orderId() + " is " + OrderJsonWriter.status(order));
    }

    private static boolean isOpen(final OrderStatus status)
    {
        return switch (status)
        {
            case FILLED, CANCELED, EXPIRED -> false;
            default -> true;
        };
    }
}
