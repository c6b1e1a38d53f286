package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.StoreLookup;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.FundingHistory;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.RecentEvents;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

/** The routes that page through any account's orders, fills and money movements, newest first. */
public final class CustomerHistoryResource
{
    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;

    public CustomerHistoryResource(final AsyncClusterClient port, final HistoryPager history)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/orders", Permission.SUPPORT, this::orders);
        router.signed("GET", "/api/v1/admin/fills", Permission.SUPPORT, this::fills);
        router.signed("GET", "/api/v1/admin/movements", Permission.SUPPORT, this::movements);
    }

    private CompletableFuture<Void> orders(final HttpCall call)
    {
        final long accountId = CustomerResource.mandatoryAccountId(call.params());
        final Instrument instrument = symbols.optionalInstrument(call);
        final boolean isOpenOnly = call.params().optionalBoolean("open");
        final TimeRange range = TimeRange.of(call.params());
        final HistoryCursor<OrderInfo> cursor = new HistoryCursor<>(
            PageRequest.read(call, HistoryCursor.LENGTH), OrderInfo::orderId, OrderInfo::createTimeNs);
        final HistoryQuery query = cursor.query(instrument, range).byCreation();

        return cluster.withModel(call, (model) ->
        {
            final AccountView account = CustomerResource.accountIn(model, accountId);
            final HistoryPage<OrderInfo> page = isOpenOnly ? account.openOrderPage(query) : account.orders(query);
            final List<OrderInfo> found = new ArrayList<>(page.entries());
            found.replaceAll(OrderView::snapshotOf);
            final RecentEvents.Window<AuditEvent> audit = isOpenOnly ? null : model.recentEvents().auditEvents();
            final BackOfficeJson json = new BackOfficeJson(call, model.referenceData());
            history.lookUp(call, model, (lookup) ->
            {
                found.addAll(evicted(
                    lookup, "older orders", page, (store, dropped) -> store.orders(accountId, query, dropped)));
                final Set<Map<String, Object>> byStaff = staffChanges(lookup, audit, json.names(), found);
                cursor.reply(found, lookup.incomplete(), (out, order) ->
                    json.order(out, order, byStaff.contains(AuditEntry.cancelOf(order.orderId()))));
            });
        });
    }

    /** Returns the changes that staff made to the account during the period in which these orders were cancelled. */
    private static Set<Map<String, Object>> staffChanges(
        final StoreLookup lookup,
        final RecentEvents.Window<AuditEvent> recent,
        final ReferenceData names,
        final List<OrderInfo> orders)
    {
        final List<OrderView> cancelled = orders.stream()
            .filter((order) -> CloseReason.USER_REQUEST == order.closeReason()).map(OrderView.class::cast)
            .sorted(Comparator.comparingLong(OrderView::updateEventSeq)).toList();
        if (cancelled.isEmpty())
        {
            return Set.of();
        }
        final OrderView last = cancelled.getLast();
        // Round down, because rows stored by an earlier release have only millisecond precision.
        final long startNs = MILLISECONDS.toNanos(NANOSECONDS.toMillis(cancelled.get(0).updateTimeNs()));
        final TrailScanner.Found<AuditEntry> found = new TrailScanner(lookup).audit(
            recent, names, new TrailScanner.Selection<>(
            last.accountId(), last.updateEventSeq(), new TimeRange(startNs, Long.MAX_VALUE),
            (entry) -> null != entry.requestedBy(), Integer.MAX_VALUE));
        if (null != found.next())
        {
            lookup.missing("older cancels by staff", "the search ended at event " + found.nextBeforeSeq());
        }
        return found.entries().stream().flatMap((entry) -> entry.changes().stream()).collect(Collectors.toSet());
    }

    private CompletableFuture<Void> fills(final HttpCall call)
    {
        final long accountId = CustomerResource.mandatoryAccountId(call.params());
        final Instrument instrument = symbols.optionalInstrument(call);
        final TimeRange range = TimeRange.of(call.params());
        // An account may be on both sides of a trade.
        final HistoryCursor<AccountTrade> cursor = new HistoryCursor<>(
            PageRequest.read(call, HistoryCursor.LENGTH),
            (fill) -> 2 * fill.trade().tradeId() + (fill.isBuyer() ? 0 : 1), AccountTrade::timeNs);
        final HistoryQuery query = cursor.query(instrument, range);

        return cluster.withModel(call, (model) ->
        {
            final HistoryPage<AccountTrade> page = CustomerResource.accountIn(model, accountId).trades(query);
            final BackOfficeJson json = new BackOfficeJson(call, model.referenceData());
            history.lookUp(call, model, (lookup) ->
            {
                final List<AccountTrade> found = new ArrayList<>(page.entries());
                found.addAll(evicted(
                    lookup, "older fills", page, (store, dropped) -> store.trades(accountId, query, dropped)));
                cursor.reply(found, lookup.incomplete(), json::fill);
            });
        });
    }

    private CompletableFuture<Void> movements(final HttpCall call)
    {
        final long accountId = CustomerResource.mandatoryAccountId(call.params());
        final int assetId = call.params().has("asset") ? symbols.mandatoryAsset(call, "asset").assetId() : 0;
        final TimeRange range = TimeRange.of(call.params());
        final HistoryCursor<MoneyMovement> cursor = new HistoryCursor<>(
            PageRequest.read(call, HistoryCursor.LENGTH), MoneyMovement::eventSeq, MoneyMovement::timeNs);
        final HistoryQuery query = cursor.query(null, range);
        final Predicate<MoneyMovement> filter = (movement) -> 0 == assetId || assetId == movement.assetId();

        return cluster.withModel(call, (model) ->
        {
            final FundingHistory money = CustomerResource.accountIn(model, accountId).money();
            final HistoryPage<MoneyMovement> deposits = money.movements(true, query, filter);
            final HistoryPage<MoneyMovement> withdrawals = money.movements(false, query, filter);
            final HistoryPage<MoneyMovement> internal = money.internalMovements(query, filter);
            final BackOfficeJson json = new BackOfficeJson(call, model.referenceData());
            history.lookUp(call, model, (lookup) ->
            {
                final List<MoneyMovement> found = new ArrayList<>(deposits.entries());
                found.addAll(withdrawals.entries());
                found.addAll(internal.entries());
                found.addAll(evicted(lookup, "older deposits", deposits,
                    (store, dropped) -> store.movements(accountId, true, query, filter, dropped)));
                found.addAll(evicted(lookup, "older withdrawals", withdrawals,
                    (store, dropped) -> store.movements(accountId, false, query, filter, dropped)));
                found.addAll(evicted(lookup, "older internal movements", internal,
                    (store, dropped) -> store.internalMovements(accountId, assetId, query, filter, dropped)));
                cursor.reply(found, lookup.incomplete(), json::movement);
            });
        });
    }

    /** Returns the stored entries that a page of the model may lack. */
    static <T> List<T> evicted(
        final StoreLookup lookup,
        final String subject,
        final HistoryPage<T> page,
        final BiFunction<HistoryStore, HistoryStore.Dropped, List<T>> query)
    {
        return page.isWhole() ? List.of() :
            lookup.ask(subject, (store) -> query.apply(store, lookup.droppedFrom(page)), List.of());
    }
}
