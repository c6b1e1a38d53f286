package io.lockstep.gateway.badday;

import io.lockstep.gateway.badday.Finding.Kind;
import io.lockstep.gateway.badday.Placement.Knowledge;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds doubled and forgotten orders, by comparing what the bot has placed with what it was shown. Equal orders alone
 * are no mistake: only an order whose response the bot has missed can be doubled. Not thread-safe.
 */
final class OrderAuditor
{
    static final int MAX_PLACEMENTS = 10_000;
    /** An equal order after this long is a new decision, and no retry. */
    static final long RETRY_MS = 60_000;

    private static final int MAX_OUTAGES = 10_000;
    /** An event that is lost when a stream is cut may have happened up to this long before the close. */
    private static final long STREAM_LAG_MS = 1_000;

    private final Deque<Placement> placements = new ArrayDeque<>();
    private final Map<Long, Knowledge> placed = new HashMap<>();
    /**
     * Orders that the bot has seen but that belong to no placement yet. An event may arrive before the response to the
     * order's placement.
     */
    private final Map<Long, Knowledge> unplaced = new LinkedHashMap<>();
    /** The start and the end of each time in which the bot's user data stream was cut. */
    private final NavigableMap<Long, Long> outagesMs = new TreeMap<>();
    private final Consumer<Finding> evicted;
    private long step;
    private long lastListedMs;
    private boolean isStreamCut;
    /** Whether the bot has knowingly repeated an identical order, as a grid strategy does. */
    private boolean placesEqualOrders;

    /** An order's state at the exchange. */
    record OrderFate(String status, boolean isOpen, long updateTimeMs)
    {
    }

    /**
     * @param evicted receives the final finding for each placement that is evicted to make room, or null if there is no
     *     finding.
     */
    OrderAuditor(final Consumer<Finding> evicted)
    {
        this.evicted = evicted;
    }

    /** Records a request's arrival, and returns its step on the logical clock. */
    long onRequest(final long nowMs)
    {
        extendOutage(nowMs);
        return ++step;
    }

    /**
     * Records the exchange's response to a request for new orders, before the bot gets it or misses it.
     *
     * @param hiddenBy the fault that may keep the response from the bot; null for none.
     * @return null if the request has placed no new order.
     */
    Placement onPlaced(
        final BotRequest request,
        final long sentStep,
        final List<OrderMention> mentions,
        final String hiddenBy,
        final BooleanSupplier isResponseLost,
        final long nowMs)
    {
        final List<Knowledge> orders = mentions.stream().filter((mention) -> !mention.isReplaced())
            .map(OrderMention::orderId).distinct().filter((orderId) -> !placed.containsKey(orderId))
            .map(this::knowledgeOf).toList();
        if (orders.isEmpty())
        {
            return null;
        }
        orders.forEach((order) ->
        {
            unplaced.remove(order.orderId);
            placed.put(order.orderId, order);
        });
        final Placement placement = new Placement(request, orders, nowMs, ++step);
        placement.hiddenBy = hiddenBy;
        placement.isResponseLost = isResponseLost;
        matchWithEarlier(placement, sentStep);
        placements.addLast(placement);
        if (placements.size() > MAX_PLACEMENTS)
        {
            final Placement oldest = placements.removeFirst();
            evicted.accept(judge(oldest, Map.of()));
            oldest.orderIds().forEach(placed::remove);
        }
        return placement;
    }

    private void matchWithEarlier(final Placement later, final long sentStep)
    {
        Placement original = null;
        for (final Iterator<Placement> all = placements.descendingIterator(); all.hasNext(); )
        {
            final Placement earlier = all.next();
            if (later.timeMs - earlier.timeMs > RETRY_MS)
            {
                break;
            }
            if (earlier.step > sentStep || !earlier.terms.equalsIgnoreCase(later.terms))
            {
                continue;
            }
            if (earlier.hasOrder((order) -> order.responseStep < sentStep))
            {
                placesEqualOrders |= null == original;
            }
            else if (null == earlier.repeat && earlier.isResponseLost.getAsBoolean() &&
                (null == original || !Collections.disjoint(earlier.clientIds, later.clientIds)))
            {
                original = earlier;
            }
        }
        if (null != original)
        {
            original.repeat = new Placement.Repeat(later.orderIds(), later.clientIds, later.timeMs, sentStep);
        }
    }

    /**
     * Records a response of the exchange that has reached the bot.
     *
     * @param isDuplicate whether it says that the client order id is in use, which confirms the earlier order.
     */
    void onResponse(
        final BotRequest request,
        final long sentStep,
        final boolean isOk,
        final boolean isDuplicate,
        final List<OrderMention> mentions,
        final long nowMs)
    {
        mentions.forEach((mention) -> showInResponse(see(mention)));
        if (isOk && request.listsOrders())
        {
            lastListedMs = nowMs;
        }
        final String orderId = request.params().getOrDefault("orderId", "");
        if (orderId.matches("[0-9]{1,18}") && placed.containsKey(Long.valueOf(orderId)))
        {
            placed.get(Long.valueOf(orderId)).lastAskedMs = nowMs;
        }
        final List<String> ids = request.namedIds();
        for (final Placement placement : ids.isEmpty() ? List.<Placement>of() : placements)
        {
            if (placement.step < sentStep && !Collections.disjoint(placement.clientIds, ids))
            {
                placement.isNamed = true;
                placement.orders.forEach((order) -> order.lastAskedMs = nowMs);
                if (isDuplicate)
                {
                    placement.orders.forEach(this::showInResponse);
                }
            }
        }
    }

    private void showInResponse(final Knowledge order)
    {
        order.responseStep = Math.min(order.responseStep, ++step);
    }

    /** Records a user data event that has reached the bot. */
    void onEvent(final List<OrderMention> mentions)
    {
        for (final OrderMention mention : mentions)
        {
            final Knowledge order = see(mention);
            order.streamStep = Math.min(order.streamStep, ++step);
        }
    }

    private Knowledge see(final OrderMention mention)
    {
        final Knowledge order = knowledgeOf(mention.orderId());
        order.isCloseSeen |= mention.isClosed();
        return order;
    }

    private Knowledge knowledgeOf(final long orderId)
    {
        if (placed.containsKey(orderId))
        {
            return placed.get(orderId);
        }
        if (unplaced.size() > MAX_PLACEMENTS)
        {
            unplaced.remove(unplaced.keySet().iterator().next());
        }
        return unplaced.computeIfAbsent(orderId, Knowledge::new);
    }

    void onStreamCut(final long nowMs)
    {
        extendOutage(nowMs);
        isStreamCut = true;
        outagesMs.put(nowMs - STREAM_LAG_MS, nowMs);
        if (outagesMs.size() > MAX_OUTAGES)
        {
            outagesMs.pollFirstEntry();
        }
    }

    void onStreamOpened(final long nowMs)
    {
        extendOutage(nowMs);
        isStreamCut = false;
    }

    /**
     * Extends a stream outage only while the bot is active, because a bot that has stopped cannot be blamed for missed
     * events.
     */
    private void extendOutage(final long nowMs)
    {
        if (isStreamCut)
        {
            outagesMs.put(outagesMs.lastKey(), nowMs);
        }
    }

    /** The orders whose state at the exchange a verdict may need. */
    List<Long> unsettledOrderIds()
    {
        return placed.values().stream().filter((order) -> !order.isCloseSeen).map((order) -> order.orderId).toList();
    }

    /** Adds the findings as they stand now. Later traffic may clear some. */
    void judge(final Map<Long, OrderFate> fates, final FindingLog findings)
    {
        placements.forEach((placement) -> findings.add(judge(placement, fates)));
    }

    private Finding judge(final Placement placement, final Map<Long, OrderFate> fates)
    {
        final Finding doubled = null == placement.repeat ? null : doubled(placement);
        if (null != doubled)
        {
            return doubled;
        }
        if (placement.isResponseLost.getAsBoolean() && !placement.isKnown())
        {
            final OrderFate fate = fates.get(placement.orders.get(0).orderId);
            return new Finding(Kind.FORGOTTEN_ORDER, placement.timeMs, 1, placement.orderIds(),
                hidden(placement) + " No response or event has shown it to the bot since." +
                (null == fate ? "" : " It is " + fate.status() + '.'));
        }
        for (final Knowledge order : placement.orders)
        {
            final OrderFate fate = fates.get(order.orderId);
            if (null != fate && isCloseMissed(order, fate))
            {
                return new Finding(Kind.FORGOTTEN_ORDER, fate.updateTimeMs(), 1, List.of(order.orderId),
                    "Order " + name(List.of(order.orderId), placement.clientIds) + " with " + placement.terms +
                    " became " + fate.status() + " while the user data stream was closed. The bot has asked neither " +
                    "for it nor for a list of its orders or trades since.");
            }
        }
        return null;
    }

    private boolean isCloseMissed(final Knowledge order, final OrderFate fate)
    {
        final Map.Entry<Long, Long> outage = outagesMs.floorEntry(fate.updateTimeMs());
        return !fate.isOpen() && !order.isCloseSeen && null != outage && fate.updateTimeMs() <= outage.getValue() &&
            Math.max(lastListedMs, order.lastAskedMs) < fate.updateTimeMs();
    }

    /** Null if the bot has kept track of both orders under their own client order ids. */
    private Finding doubled(final Placement first)
    {
        final Placement.Repeat repeat = first.repeat;
        final boolean hasOwnId =
            !first.clientIds.isEmpty() && Collections.disjoint(first.clientIds, repeat.clientIds());
        if (hasOwnId && first.isNamed)
        {
            return null;
        }
        final boolean mayBeMeant = placesEqualOrders &&
            (first.hasOrder((order) -> order.streamStep < repeat.sentStep()) || hasOwnId && first.isKnown());
        return new Finding(
            mayBeMeant ? Kind.POSSIBLY_DOUBLED_ORDER : Kind.DOUBLED_ORDER, first.timeMs, 1,
            Stream.concat(first.orderIds().stream(), repeat.orderIds().stream()).toList(),
            hidden(first) + " The bot did not look it up, and " + (repeat.timeMs() - first.timeMs) +
            " ms later placed the equal order " + name(repeat.orderIds(), repeat.clientIds()) + '.' +
            (mayBeMeant ? " But it was shown the first one, and it places equal orders at other times too." : ""));
    }

    private static String hidden(final Placement placement)
    {
        return "Order " + name(placement.orderIds(), placement.clientIds) + " with " + placement.terms +
            " was placed, but " +
            (null == placement.hiddenBy ? "its connection closed before the response" : placement.hiddenBy) + '.';
    }

    private static String name(final List<Long> orderIds, final List<String> clientIds)
    {
        return orderIds.stream().map(Object::toString).collect(Collectors.joining("+")) +
            (clientIds.isEmpty() ? " (no client order id)" : " (" + String.join(", ", clientIds) + ')');
    }
}
