package com.example;

import info.bitrich.xchangestream.binance.BinanceStreamingExchange;
import info.bitrich.xchangestream.binance.KlineSubscription;
import info.bitrich.xchangestream.core.ProductSubscription;
import info.bitrich.xchangestream.core.StreamingExchangeFactory;
import io.reactivex.rxjava3.core.Observable;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.binance.dto.marketdata.KlineInterval;
import org.knowm.xchange.binance.dto.trade.BinanceCancelOrderParams;
import org.knowm.xchange.currency.Currency;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.dto.Order;
import org.knowm.xchange.dto.Order.OrderType;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.instrument.Instrument;
import org.knowm.xchange.service.marketdata.MarketDataService;
import org.knowm.xchange.service.trade.TradeService;
import org.knowm.xchange.service.trade.params.DefaultCancelAllOrdersByInstrument;
import org.knowm.xchange.service.trade.params.TradeHistoryParamInstrument;
import org.knowm.xchange.service.trade.params.TradeHistoryParams;
import org.knowm.xchange.service.trade.params.orders.DefaultQueryOrderParamInstrument;

/**
 * Checks the gateway's compatibility with the XChange library: makes REST and streaming calls with XChange's defaults,
 * counts them, and reports each failure.
 */
public final class XChangeCalls
{
    private static final Instrument BTC = CurrencyPair.BTC_USDT;
    private static final BigDecimal AMOUNT = new BigDecimal("0.01");
    private static final long TIMEOUT_SECONDS = 30;

    private static String gateway;

    private final Lockstep exchange;
    private int made;
    private int failed;

    /** XChange's Binance adapter, with its WebSocket URIs pointed at the gateway. */
    public static final class Lockstep extends BinanceStreamingExchange
    {
        @Override
        protected String getStreamingBaseUri()
        {
            return "ws://" + gateway + "/";
        }

        @Override
        protected String getTradeStreamingBaseUri()
        {
            return "ws://" + gateway + "/ws-api/v3";
        }
    }

    private XChangeCalls(final String[] key)
    {
        final ExchangeSpecification specification = new ExchangeSpecification(Lockstep.class);
        specification.setSslUri("http://" + gateway);
        specification.setApiKey(key[0]);
        specification.setSecretKey(key[1]);
        // XChange places orders over WebSocket only with this setting and an Ed25519 key.
        specification.setExchangeSpecificParametersItem("ed25519", true);
        exchange = (Lockstep)call(
            "createExchange", () -> StreamingExchangeFactory.INSTANCE.createExchange(specification));
    }

    public static void main(final String[] args) throws IOException
    {
        gateway = args[0];
        final XChangeCalls calls = new XChangeCalls(Files.readString(Path.of(args[1])).trim().split(":"));
        final BigDecimal low = calls.readMarket();
        calls.trade(low);
        calls.readStreams();
        calls.tradeOverWebSocket(low);
        System.out.println("xchange-stream-binance 5.2.4: " + calls.made + " calls made, " +
            (calls.made - calls.failed) + " passed");
        System.exit(calls.failed > 0 ? 1 : 0);
    }

    private <T> T call(final String name, final Callable<T> work)
    {
        made++;
        try
        {
            final T answer = CompletableFuture.supplyAsync(() -> get(work)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (null == answer || answer instanceof Collection<?> all && all.isEmpty())
            {
                throw new IllegalStateException("wrong answer " + answer);
            }
            return answer;
        }
        catch (final Exception ex)
        {
            failed++;
            System.out.println("xchange-stream-binance: " + name + ": " + ex);
            return null;
        }
    }

    private static <T> T get(final Callable<T> work)
    {
        try
        {
            return work.call();
        }
        catch (final Exception ex)
        {
            throw new CompletionException(ex);
        }
    }

    private static <T> Future<T> first(final Observable<T> events)
    {
        return events.firstOrError().toFuture();
    }

    private static LimitOrder bid(final BigDecimal price)
    {
        return new LimitOrder(OrderType.BID, AMOUNT, BTC, null, null, price);
    }

    /** Reads market data, and returns a bid price too low to trade. */
    private BigDecimal readMarket()
    {
        final MarketDataService market = exchange.getMarketDataService();
        call("getTicker", () -> market.getTicker(BTC));
        call("getTickers", () -> market.getTickers(null));
        call("getTrades", () -> market.getTrades(BTC).getTrades());
        return call("getOrderBook", () -> market.getOrderBook(BTC)).getBids().get(0).getLimitPrice()
            .multiply(new BigDecimal("0.9")).setScale(0, RoundingMode.DOWN);
    }

    private void trade(final BigDecimal low)
    {
        final TradeService trade = exchange.getTradeService();
        call("getAccountInfo", () -> exchange.getAccountService().getAccountInfo());
        call("getDynamicTradingFees", () -> exchange.getAccountService().getDynamicTradingFeesByInstrument());
        final String id = call("placeLimitOrder", () -> trade.placeLimitOrder(bid(low)));
        call("getOpenOrders", () -> trade.getOpenOrders().getOpenOrders());
        call("getOrder", () -> trade.getOrder(new DefaultQueryOrderParamInstrument(BTC, id)));
        call("cancelOrder", () -> trade.cancelOrder(new BinanceCancelOrderParams(BTC, id, null)));
        call("placeMarketOrder", () -> trade.placeMarketOrder(new MarketOrder(OrderType.BID, AMOUNT, BTC)));
        call("getTradeHistory", () ->
        {
            final TradeHistoryParams params = trade.createTradeHistoryParams();
            ((TradeHistoryParamInstrument)params).setInstrument(BTC);
            return trade.getTradeHistory(params).getUserTrades();
        });
        call("placeLimitOrder", () -> trade.placeLimitOrder(bid(low)));
        call("cancelAllOrders", () -> trade.cancelAllOrders(new DefaultCancelAllOrdersByInstrument(BTC)));
    }

    private void readStreams()
    {
        call("connect", () -> exchange.connect(
            new KlineSubscription(Map.of(BTC, Set.of(KlineInterval.m1))),
            ProductSubscription.create().addOrderbook(BTC).addTicker(BTC).addTrades(BTC).addOrders(BTC)
                .addUserTrades(BTC).addBalances(Currency.USDT).build())
            .blockingAwait(TIMEOUT_SECONDS, TimeUnit.SECONDS) ? "connected" : null);
        final Map<String, Future<?>> events = Map.of(
            "stream getOrderBook", first(exchange.getStreamingMarketDataService().getOrderBook(BTC)),
            "stream getTicker", first(exchange.getStreamingMarketDataService().getTicker(BTC)),
            "stream getTrades", first(exchange.getStreamingMarketDataService().getTrades(BTC)),
            "stream getKlines", first(exchange.getStreamingMarketDataService().getKlines(BTC, KlineInterval.m1)),
            "stream getOrderChanges", first(exchange.getStreamingTradeService().getOrderChanges(BTC)),
            "stream getUserTrades", first(exchange.getStreamingTradeService().getUserTrades(BTC)),
            "stream getBalanceChanges", first(exchange.getStreamingAccountService().getBalanceChanges(Currency.USDT)));
        call("placeMarketOrder", () ->
            exchange.getTradeService().placeMarketOrder(new MarketOrder(OrderType.ASK, AMOUNT, BTC)));
        events.forEach((name, event) -> call(name, event::get));
    }

    private void tradeOverWebSocket(final BigDecimal low)
    {
        final LimitOrder order = bid(low);
        final Future<Order> placed = first(exchange.getStreamingTradeService().getOrderChanges(BTC)
            .filter((change) -> order.getUserReference().equals(change.getUserReference())));
        call("api placeLimitOrder", () -> exchange.getStreamingTradeService().placeLimitOrder(order).blockingGet());
        final Order change = call("api event of the order", placed::get);
        call("api cancelOrder", () -> exchange.getStreamingTradeService()
            .cancelOrder(new BinanceCancelOrderParams(BTC, change.getId(), null)).blockingGet());
        call("api placeMarketOrder", () -> exchange.getStreamingTradeService()
            .placeMarketOrder(new MarketOrder(OrderType.BID, AMOUNT, BTC)).blockingGet());
    }
}
