package io.lockstep.gateway.api.account;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.MovementSelection;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.SymbolResolver;
import io.lockstep.gateway.api.TimeRange;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.ReferenceData;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The {@code /sapi} routes for an account's deposits, withdrawals and daily balance snapshots. */
public final class WalletHistoryResource
{
    private static final int MAX_MOVEMENTS = 1_000;
    private static final int MAX_OFFSET = 1_000_000;
    private static final int DEFAULT_DAYS = 7;
    private static final int MAX_DAYS = 30;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int DEPOSIT_DONE = 1;
    private static final int MAX_STATUS = 8;
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    private final ClusterFacade cluster;
    private final SymbolResolver symbols;
    private final HistoryPager history;
    private final LongSupplier epochMicros;

    private interface Writer
    {
        void write(JsonWriter json, MoneyMovement movement, Asset asset);
    }

    public WalletHistoryResource(
        final AsyncClusterClient port, final HistoryPager history, final LongSupplier epochMicros)
    {
        this.cluster = new ClusterFacade(port);
        this.symbols = new SymbolResolver(port);
        this.history = history;
        this.epochMicros = epochMicros;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/sapi/v1/capital/deposit/hisrec", Permission.READ, this::deposits);
        router.signed("GET", "/sapi/v1/capital/withdraw/history", Permission.READ, this::withdrawals);
        router.signed("GET", "/sapi/v1/accountSnapshot", Permission.READ, this::snapshots);
    }

    private CompletableFuture<Void> deposits(final HttpCall call)
    {
        final String transferId = call.params().optional("txId");
        final long status = call.params().optionalLong("status", 0, MAX_STATUS, DEPOSIT_DONE);
        call.params().optionalBoolean("includeSource");
        return reply(
            call, true,
            (movement) -> DEPOSIT_DONE == status &&
                (null == transferId || movement.transferId().equals(transferId)),
            (json, movement, asset) -> json
                .field("status", DEPOSIT_DONE)
                .field("insertTime", call.time(movement.timeNs()))
                .field("completeTime", call.time(movement.completeTimeNs())));
    }

    private CompletableFuture<Void> withdrawals(final HttpCall call)
    {
        final String transferId = call.params().optional("withdrawOrderId");
        final long status = call.params().optionalLong("status", 0, MAX_STATUS, -1);
        return reply(
            call, false,
            (movement) -> (-1 == status || statusOf(movement) == status) &&
                (null == transferId || movement.transferId().equals(transferId)),
            (json, movement, asset) ->
            {
                json.field("status", statusOf(movement))
                    .field("withdrawOrderId", movement.transferId())
                    .field("transactionFee", 0, asset.scale())
                    .field("applyTime", text(movement.timeNs()));
                if (0 != movement.completeTimeNs())
                {
                    json.field("completeTime", text(movement.completeTimeNs()));
                }
            });
    }

    private static int statusOf(final MoneyMovement withdrawal)
    {
        return switch (withdrawal.state())
        {
            case RELEASED -> 1;
            case HELD -> 4;
            case DONE, INTERNAL, ADJUSTMENT -> 6;
        };
    }

    private static String text(final long timeNs)
    {
        return TIME.format(Instant.ofEpochSecond(0, timeNs));
    }

    /** Replies with the newest entries first, as Binance does. */
    private CompletableFuture<Void> reply(
        final HttpCall call, final boolean isDeposit, final Predicate<MoneyMovement> filter, final Writer writer)
    {
        final Asset coin = call.params().has("coin") ? symbols.mandatoryAsset(call, "coin") : null;
        final TimeRange times = TimeRange.of(call.params());
        final int offset = (int)call.params().optionalLong("offset", 0, MAX_OFFSET, 0);
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_MOVEMENTS, MAX_MOVEMENTS);
        // Whether internal transfers are listed depends on the key's dialect by default, because clients of earlier
        // releases treat every entry as money that entered or left the exchange.
        final boolean hasInternal = call.params().has("includeInternal") ?
            call.params().optionalBoolean("includeInternal") : call.dialect().listsInternalTransfers();
        call.params().requireAllRead();
        final MovementSelection wanted =
            new MovementSelection(isDeposit, hasInternal, null == coin ? 0 : coin.assetId(), filter);
        final HistoryQuery query = new HistoryQuery(
            HistoryQuery.EVERYWHERE, HistoryQuery.ANY_ORDER, 0, times.startNs(), times.endNs(), true, false,
            offset + limit);
        return cluster.withModel(call, (model) -> history.movements(call, model, wanted, query, (page) ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            for (final MoneyMovement movement : page.subList(Math.min(offset, page.size()), page.size()))
            {
                final Asset asset = symbols.referenceData().asset(movement.assetId());
                json.beginObject()
                    .field("id", String.valueOf(movement.eventSeq()))
                    .field("coin", asset.code())
                    .field("amount", movement.amount(), asset.scale())
                    .field("txId", movement.transferId())
                    .field("network", "")
                    .field("address", "")
                    .field("addressTag", "")
                    .field("transferType", movement.isInternal() ? 1 : 0);
                writer.write(json, movement, asset);
                json.endObject();
            }
            call.reply(json.endArray());
        }));
    }

    /** The end-of-day balances of recent days, oldest first. */
    private CompletableFuture<Void> snapshots(final HttpCall call)
    {
        final String type = call.params().mandatoryEnum("type");
        if (!"SPOT".equals(type))
        {
            throw ApiErrors.invalid("type", "must be SPOT, not " + type);
        }
        final TimeRange times = TimeRange.of(call.params());
        final int limit = (int)call.params().optionalLong("limit", 1, MAX_DAYS, DEFAULT_DAYS);
        call.params().requireAllRead();
        final long yesterday = TimeUnit.MICROSECONDS.toNanos(epochMicros.getAsLong()) / DAY_NS - 1;
        // A day is included if its end lies within the range.
        final long lastDay = Math.min(yesterday, times.endNs() / DAY_NS - (isEndOfDay(times.endNs()) ? 0 : 1));
        final long firstDay = Math.max(yesterday - MAX_DAYS + 1, Math.max(
            lastDay - limit + 1, times.hasStart() ? times.startNs() / DAY_NS : 0));
        return cluster.withModel(call, (model) ->
        {
            final AccountView account = call.accountIn(model);
            final ReferenceData data = model.referenceData();
            final Map<Long, List<BalanceView>> days = new TreeMap<>();
            for (long day = firstDay; day <= lastDay; day++)
            {
                final Collection<BalanceView> balances = account.money().atEndOf(day, account);
                if (null != balances)
                {
                    days.put(day, List.copyOf(balances));
                }
            }
            call.render(days.values().stream().mapToInt(List::size).sum(), () ->
            {
                final JsonWriter json = new JsonWriter().beginObject()
                    .field("code", 200).field("msg", "").beginArray("snapshotVos");
                days.forEach((day, balances) -> snapshot(json, call.time((day + 1) * DAY_NS - 1), balances, data));
                call.reply(json.endArray().endObject());
            });
        });
    }

    private static boolean isEndOfDay(final long timeNs)
    {
        return DAY_NS - 1 == timeNs % DAY_NS;
    }

    private static void snapshot(
        final JsonWriter json, final long time, final Collection<BalanceView> balances, final ReferenceData data)
    {
        json.beginObject().field("type", "spot").field("updateTime", time)
            .name("data").beginObject().beginArray("balances");
        for (final BalanceView balance : balances)
        {
            final Asset asset = data.asset(balance.assetId());
            json.beginObject()
                .field("asset", asset.code())
                .field("free", balance.available(), asset.scale())
                .field("locked", balance.held(), asset.scale())
                .endObject();
        }
        json.endArray().endObject().endObject();
    }
}
