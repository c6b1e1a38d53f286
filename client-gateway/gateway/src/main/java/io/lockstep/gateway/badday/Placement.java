package io.lockstep.gateway.badday;

import io.lockstep.gateway.error.ApiException;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** An accepted request for new orders, and the bot's knowledge of them. {@link OrderAuditor} owns its fields. */
final class Placement
{
    /** The bot's knowledge of one order. Steps are those of the auditor's logical clock. */
    static final class Knowledge
    {
        static final long NEVER = Long.MAX_VALUE;

        final long orderId;
        long responseStep = NEVER;
        long streamStep = NEVER;
        long lastAskedMs;
        boolean isCloseSeen;

        Knowledge(final long orderId)
        {
            this.orderId = orderId;
        }
    }

    final String terms;
    /** Empty if the bot gave none. */
    final List<String> clientIds;
    final List<Knowledge> orders;
    final long timeMs;
    final long step;
    /** Why the bot may miss the response; null if it has got it. */
    String hiddenBy;
    /** False while the response may still reach the bot. */
    BooleanSupplier isResponseLost = () -> false;
    /** Whether a later request has named one of the client order ids. */
    boolean isNamed;
    /** The identical order that the bot sent before it knew this order's outcome; null if there is none. */
    Repeat repeat;

    /** @param sentStep when the request arrived. */
    record Repeat(List<Long> orderIds, List<String> clientIds, long timeMs, long sentStep)
    {
    }

    Placement(final BotRequest request, final List<Knowledge> orders, final long timeMs, final long step)
    {
        this.terms = ApiException.abbreviate(request.terms());
        this.clientIds = request.newIds().stream().map(ApiException::abbreviate).limit(orders.size() + 1).toList();
        this.orders = orders;
        this.timeMs = timeMs;
        this.step = step;
    }

    boolean hasOrder(final Predicate<Knowledge> test)
    {
        return orders.stream().anyMatch(test);
    }

    /** Whether any response or event has shown one of the orders. */
    boolean isKnown()
    {
        return hasOrder((order) -> Knowledge.NEVER != Math.min(order.responseStep, order.streamStep));
    }

    List<Long> orderIds()
    {
        return orders.stream().map((order) -> order.orderId).toList();
    }
}
