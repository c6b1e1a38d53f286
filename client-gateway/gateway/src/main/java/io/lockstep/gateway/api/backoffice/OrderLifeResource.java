package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.ChainFollower;
import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.StoreLookup;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.RecentEvents;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.gateway.model.order.OrderAmendment;
import io.lockstep.gateway.model.order.OrderChangeRecord;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The route that finds one order by its id or by any client order id that it has had, and shows its life. */
public final class OrderLifeResource
{
    private static final long MAX_ID = (1L << 53) - 1;
    private static final int MAX_FILLS = 1_000;
    private static final int MAX_REJECTS = 100;

    private final ClusterFacade cluster;
    private final HistoryPager history;
    private final ChainFollower chains;

    /**
     * The ids of a request. The account is 0 if it is unknown.
     *
     * @param clientOrderId null if the order id is known.
     */
    private record Wanted(long orderId, long accountId, String clientOrderId)
    {
    }

    /** A copy of the model's knowledge of an order. */
    private record Recent(
        OrderInfo order,
        HistoryPage<AccountTrade> fills,
        List<OrderAmendment> amendments,
        RecentEvents.Window<RejectedCommand> rejects,
        RecentEvents.Window<AuditEvent> audit)
    {
    }

    public OrderLifeResource(final AsyncClusterClient port, final HistoryPager history, final ChainFollower chains)
    {
        this.chains = chains;
        this.cluster = new ClusterFacade(port);
        this.history = history;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/order", Permission.SUPPORT, this::order);
    }

    private static Wanted wanted(final Params params)
    {
        if (params.has("orderId") && params.has("clientOrderId"))
        {
            throw ApiErrors.notRequired("clientOrderId", "send orderId or clientOrderId");
        }
        final Wanted wanted = params.has("clientOrderId") ?
            new Wanted(0, CustomerResource.mandatoryAccountId(params), params.mandatoryRequestId("clientOrderId")) :
            new Wanted(params.mandatoryLong("orderId", 1, MAX_ID), CustomerResource.optionalAccountId(params), null);
        params.requireAllRead();

        return wanted;
    }

    private CompletableFuture<Void> order(final HttpCall call)
    {
        final Wanted wanted = wanted(call.params());

        return cluster.withModel(call, (model) ->
        {
            final OrderInfo order = null == wanted.clientOrderId() ? chains.find(model, wanted.orderId()) :
                CustomerResource.accountIn(model, wanted.accountId()).orderEverNamed(wanted.clientOrderId());
            if (null != order)
            {
                show(call, model, wanted, order, null);
                return;
            }
            final long lastMissingSeq = null == wanted.clientOrderId() ? model.lastMissingOrderEventSeq() :
                model.lastMissingClientOrderIdEventSeq();
            final HistoryStore.Dropped missing =
                new HistoryStore.Dropped(model.chainId(), lastMissingSeq, model.clusterTimeNs());
            history.lookUp(call, model, (lookup) ->
            {
                final OrderInfo stored = 0 == missing.eventSeq() ? null : lookup.ask(
                    "older orders", (store) -> null == wanted.clientOrderId() ?
                    chains.find(store, wanted.orderId(), missing) :
                    store.order(wanted.accountId(), HistoryQuery.EVERYWHERE, wanted.clientOrderId(), missing), null);
                // Read the model again: it may still hold the order's fills, which can be found now that the account is
                // known.
                call.continueWith(cluster.withModel(call, (again) ->
                    show(call, again, wanted, freshest(again, stored), lookup)));
            });
        });
    }

    /**
     * Prefers the model's copy of an order that the store has found. The store also finds an open order by an earlier
     * client order id, and its row may be older than the model's copy.
     */
    private static OrderInfo freshest(final ReadModel model, final OrderInfo stored)
    {
        final OrderInfo retained = null == stored ? null : model.order(stored.orderId());
        return null == retained ? stored : retained;
    }

    /**
     * Runs on the model's thread.
     *
     * @param found null if no order was accepted under the id.
     * @param search the lookup that has searched the store for the order; null if the model had it.
     */
    private void show(
        final HttpCall call,
        final ReadModel model,
        final Wanted wanted,
        final OrderInfo found,
        final StoreLookup search)
    {
        final OrderInfo order = null == found || 0 != wanted.accountId() && wanted.accountId() != found.accountId() ?
            null : OrderView.snapshotOf(found);
        final Recent recent = new Recent(
            order,
            null == order ? null : model.account(order.accountId()).trades(fillsOf(order)),
            null == order ? null : model.amendments().of(order.orderId(), 0, Integer.MAX_VALUE),
            model.recentEvents().rejects(), model.recentEvents().auditEvents());
        final HistoryStore.Dropped lastChange = null == order ? null : lastChangeOf(model, (OrderView)order);
        final BackOfficeJson json = new BackOfficeJson(call, model.referenceData());
        history.lookUp(call, model, (fresh) ->
        {
            final StoreLookup lookup = null == search ? fresh : search;
            final OrderLife life = new OrderLife(json, order);
            if (null != order)
            {
                addFills(life, lookup, recent);
                life.accept(changes(lookup, recent, lastChange), recent.amendments());
                addClosing(life, lookup, recent, json.names());
            }
            addRejects(life, lookup, recent, wanted);
            if (life.isEmpty())
            {
                throw notFound(wanted, lookup.incomplete());
            }
            call.reply(life.toJson(lookup.incomplete()));
        });
    }

    private static ApiException notFound(final Wanted wanted, final String incomplete)
    {
        final boolean isById = null == wanted.clientOrderId();

        return ApiErrors.notFound(isById ? "orderId" : "clientOrderId",
            "no order " + (0 == wanted.accountId() ? "" : "of account " + wanted.accountId() + ' ') + "has the id " +
            (isById ? wanted.orderId() : wanted.clientOrderId()) + (null == incomplete ? "" : "; " + incomplete));
    }

    private static HistoryQuery fillsOf(final OrderInfo order)
    {
        return new HistoryQuery(
            order.instrumentId(), order.orderId(), 0, 0, Long.MAX_VALUE, false, true, MAX_FILLS + 1);
    }

    /**
     * The order's last change, or null if it cannot have changed since its acceptance. A snapshot does not record when
     * an order changed, so an order from a snapshot always counts as changed.
     */
    private static HistoryStore.Dropped lastChangeOf(final ReadModel model, final OrderView order)
    {
        final boolean isFromSnapshot =
            order.isOpen() && model.isHistoryMissing() && order.updateEventSeq() <= model.lastMissingOrderEventSeq();
        if (!isFromSnapshot && order.updateTimeNs() == order.createTimeNs())
        {
            return null;
        }
        return new HistoryStore.Dropped(
            model.chainId(), order.updateEventSeq(), isFromSnapshot ? model.clusterTimeNs() : order.updateTimeNs());
    }

    private static void addFills(final OrderLife life, final StoreLookup lookup, final Recent recent)
    {
        final OrderInfo order = recent.order();
        final Map<Long, AccountTrade> fills = new TreeMap<>();
        recent.fills().entries().forEach((fill) -> fills.put(fill.eventSeq(), fill));
        if (fills.values().stream().mapToLong((fill) -> fill.trade().quantity()).sum() < order.cumQuantity())
        {
            CustomerHistoryResource.evicted(lookup, "fills", recent.fills(),
                (store, dropped) -> store.trades(order.accountId(), fillsOf(order), dropped))
                .forEach((fill) -> fills.putIfAbsent(fill.eventSeq(), fill));
        }
        if (fills.size() > MAX_FILLS)
        {
            lookup.missing("fills", "only the first " + MAX_FILLS + " are shown");
        }
        fills.values().stream().limit(MAX_FILLS).forEach(life::add);
    }

    /**
     * Prefers the store, and uses the model only as a fallback, because the model records neither price moves nor
     * reductions by self-trade prevention.
     */
    private static List<OrderChangeRecord> changes(
        final StoreLookup lookup, final Recent recent, final HistoryStore.Dropped lastChange)
    {
        final OrderInfo order = recent.order();
        final List<OrderChangeRecord> stored = null == lastChange ? null :
            lookup.ask("changes of price", (store) -> store.changesOf(order, lastChange), null);
        if (null != stored)
        {
            return stored;
        }
        final List<OrderChangeRecord> changes = new ArrayList<>();
        if (order.isConditional() && OrderInfo.NONE != order.workingTimeNs())
        {
            changes.add(new OrderChangeRecord(
                0, order.workingTimeNs(), OrderChangeRecord.Kind.TRIGGERED, OrderInfo.NONE, OrderInfo.NONE, null));
        }
        recent.amendments().forEach((amendment) -> changes.add(new OrderChangeRecord(
            amendment.eventSeq(), amendment.timeNs(), OrderChangeRecord.Kind.REDUCED, OrderInfo.NONE,
            amendment.quantity(), CloseReason.USER_REQUEST.name())));

        return changes;
    }

    /** Adds the order's end, and the staff member whose command caused it. */
    private static void addClosing(
        final OrderLife life, final StoreLookup lookup, final Recent recent, final ReferenceData names)
    {
        final OrderView order = (OrderView)recent.order();
        if (BackOfficeJson.isOpen(order))
        {
            return;
        }
        final Predicate<AuditEntry> isCause = switch (order.closeReason())
        {
            case USER_REQUEST -> (entry) -> entry.changes().contains(AuditEntry.cancelOf(order.orderId()));
            case ACCOUNT_STATUS, MASS_CANCEL ->
                (entry) -> null != entry.requestedBy() && entry.concerns(order.accountId());
            case INSTRUMENT_STATUS -> (entry) -> null != entry.requestedBy();
            default -> null;
        };
        // Round down, because rows stored by an earlier release have only millisecond precision.
        final long closedNs = TimeUnit.MILLISECONDS.toNanos(TimeUnit.NANOSECONDS.toMillis(order.updateTimeNs()));
        final List<AuditEntry> causes = null == isCause ? List.of() : new TrailScanner(lookup).audit(
            recent.audit(), names, new TrailScanner.Selection<>(
            AuditEvent.NO_ACCOUNT, order.updateEventSeq(), new TimeRange(closedNs, Long.MAX_VALUE), isCause, 1))
            .entries();
        life.close(order.updateEventSeq(), causes.isEmpty() ? null : causes.get(0));
    }

    /** A client order id also finds the attempts that were rejected before the order was accepted. */
    private static void addRejects(
        final OrderLife life, final StoreLookup lookup, final Recent recent, final Wanted wanted)
    {
        final OrderInfo order = recent.order();
        final boolean isById = null == wanted.clientOrderId();
        if (null == order && isById)
        {
            return;
        }
        final String clientOrderId = isById ? order.clientOrderId() : wanted.clientOrderId();
        final TrailScanner.Found<RejectedCommand> found = new TrailScanner(lookup).rejects(
            recent.rejects(), new TrailScanner.Selection<>(
            isById ? order.accountId() : wanted.accountId(), 0,
            new TimeRange(isById ? order.createTimeNs() : 0, Long.MAX_VALUE),
            (reject) -> 0 == reject.orderId() ? 0 == reject.assetId() && clientOrderId.equals(reject.requestId()) :
            null != order && order.orderId() == reject.orderId(), MAX_REJECTS));
        found.entries().forEach(life::add);
        if (null != found.next())
        {
            lookup.missing("older rejects", "the search ended at event " + found.nextBeforeSeq());
        }
    }
}
