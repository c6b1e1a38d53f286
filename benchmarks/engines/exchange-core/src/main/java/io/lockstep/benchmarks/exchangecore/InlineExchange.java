package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration.MarginTradingMode;
import exchange.core2.core.common.config.OrdersProcessingConfiguration.RiskProcessingMode;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.processors.MatchingEngineRouter;
import exchange.core2.core.processors.RiskEngine;
import exchange.core2.core.processors.SharedPool;
import exchange.core2.core.processors.journaling.DummySerializationProcessor;
import io.lockstep.benchmarks.replay.CommandStream;

import java.util.List;

/**
 * exchange-core without its threads: one risk engine and one matching engine with Direct books, called in pipeline
 * order (hold, match, release) by the owning thread.
 * <p>
 * Margin trading is off, which spares the risk engine a check of open positions. Every event is a new object, because
 * exchange-core 0.5.3 is built with its event pool off ({@code ExchangeCore.EVENTS_POOLING}). The same holds for its
 * multi-threaded pipeline.
 */
final class InlineExchange
{
    private static final int EVENT_CHAIN_COUNT = 64;
    private static final int EVENT_CHAIN_LENGTH = 1;

    private final RiskEngine riskEngine;
    private final MatchingEngineRouter matchingEngine;

    InlineExchange(final List<CoreSymbolSpecification> symbols)
    {
        final ExchangeConfiguration configuration = configurationBuilder().build();
        final SharedPool sharedPool = new SharedPool(EVENT_CHAIN_COUNT, EVENT_CHAIN_COUNT, EVENT_CHAIN_LENGTH);
        riskEngine = new RiskEngine(0, 1, DummySerializationProcessor.INSTANCE, sharedPool, configuration);
        matchingEngine = new MatchingEngineRouter(
            0, 1, DummySerializationProcessor.INSTANCE, OrderBookDirectImpl::new, sharedPool, configuration);
        addSymbols(riskEngine, symbols);
        addSymbols(matchingEngine, symbols);
    }

    static List<CoreSymbolSpecification> symbols(final CommandStream stream, final boolean isWithoutFees)
    {
        return stream.symbols().stream().map((symbol) -> CoreSymbolSpecification.builder()
            .symbolId(symbol.symbolId()).type(SymbolType.CURRENCY_EXCHANGE_PAIR)
            .baseCurrency(symbol.baseCurrency()).quoteCurrency(symbol.quoteCurrency())
            .baseScaleK(symbol.baseScaleK()).quoteScaleK(symbol.quoteScaleK())
            .takerFee(isWithoutFees ? 0 : symbol.takerFee()).makerFee(isWithoutFees ? 0 : symbol.makerFee())
            .build()).toList();
    }

    static void addSymbols(final RiskEngine riskEngine, final List<CoreSymbolSpecification> symbols)
    {
        symbols.forEach(riskEngine.getSymbolSpecificationProvider()::addSymbol);
    }

    static void addSymbols(final MatchingEngineRouter matchingEngine, final List<CoreSymbolSpecification> symbols)
    {
        for (final CoreSymbolSpecification symbol : symbols)
        {
            matchingEngine.getOrderBooks().put(symbol.symbolId, new OrderBookDirectImpl(symbol,
                matchingEngine.getObjectsPool(), matchingEngine.getEventsHelper(), matchingEngine.getLoggingCfg()));
        }
    }

    static ExchangeConfiguration.ExchangeConfigurationBuilder configurationBuilder()
    {
        return ExchangeConfiguration.defaultBuilder()
            .ordersProcessingCfg(OrdersProcessingConfiguration.builder()
                .riskProcessingMode(RiskProcessingMode.FULL_PER_CURRENCY)
                .marginTradingMode(MarginTradingMode.MARGIN_TRADING_DISABLED)
                .build());
    }

    /**
     * Executes a command, which must have the result code NEW and no events. Afterwards the command holds its result
     * and events.
     */
    void execute(final long sequence, final OrderCommand command)
    {
        riskEngine.preProcessCommand(sequence, command);
        matchingEngine.processOrder(sequence, command);
        riskEngine.handlerRiskRelease(sequence, command);
    }

    ExchangeState state()
    {
        return new ExchangeState(riskEngine, matchingEngine);
    }
}
