package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.limits.RateUsage;

import java.util.List;
import java.util.stream.Stream;

import static io.lockstep.gateway.fix.order.OrderTags.LIMIT_COUNT;
import static io.lockstep.gateway.fix.order.OrderTags.LIMIT_MAX;
import static io.lockstep.gateway.fix.order.OrderTags.LIMIT_RESET_INTERVAL;
import static io.lockstep.gateway.fix.order.OrderTags.LIMIT_RESET_INTERVAL_RESOLUTION;
import static io.lockstep.gateway.fix.order.OrderTags.LIMIT_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.NO_LIMIT_INDICATORS;
import static io.lockstep.gateway.fix.order.OrderTags.REQ_ID;

/** Encodes Binance's LimitResponse. Stateless. */
final class LimitsWriter
{
    private LimitsWriter()
    {
    }

    static FixWriter write(
        final FixSession session, final FixMessage request, final RateUsage messages, final List<RateUsage> orders)
    {
        final List<RateUsage> limits = Stream.concat(Stream.of(messages), orders.stream())
            .filter((usage) -> RateLimits.NONE != usage.limit()).toList();
        final FixWriter response = session.message("XLR")
            .add(REQ_ID, request.required(REQ_ID))
            .add(NO_LIMIT_INDICATORS, limits.size());
        limits.forEach((usage) -> response
            .add(LIMIT_TYPE, messages == usage ? '2' : '1')
            .add(LIMIT_COUNT, usage.count())
            .add(LIMIT_MAX, usage.limit())
            .add(LIMIT_RESET_INTERVAL, usage.intervalNum())
            .add(LIMIT_RESET_INTERVAL_RESOLUTION, Character.toLowerCase(usage.interval().charAt(0))));
        return response;
    }
}
