package io.lockstep.service;

import io.aeron.cluster.service.ClientSession;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Invariants;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.CreateAccountEncoder;
import io.lockstep.sbe.client.CreateAssetEncoder;
import io.lockstep.sbe.client.CreateInstrumentEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.client.GenesisEncoder;
import io.lockstep.sbe.client.MassCancelEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
import io.lockstep.sbe.client.SetInstrumentStatusEncoder;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.service.egress.Egress;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventChannel;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventFanOut;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.ingress.IngressAdapter;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Runs the service without Aeron, and captures all its events and replies. */
final class ServiceFixture
{
    static final long CHAIN_ID = 42;
    static final long NOW_NS = 1_000_000_000_000_000L;
    private static final int FRAME_HEADER_LENGTH = EventStream.FRAME_HEADER_LENGTH;

    final ServiceStatus status = new ServiceStatus();
    final CommandContext command = new CommandContext();
    final ConnectedSessions sessions = new ConnectedSessions();
    final EventPublisher events = new EventPublisher(command, status);
    final KeptEgress egress = new KeptEgress(status);
    final KeptEvents channel = new KeptEvents();
    final VerdictStore verdicts;
    final ExchangeStateMachine core;
    final IngressAdapter ingress;
    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    final MessageHeaderEncoder header = new MessageHeaderEncoder();
    final NewOrderEncoder newOrder = new NewOrderEncoder();
    final CreateInstrumentEncoder createInstrument = new CreateInstrumentEncoder();
    final ConnectedSession session =
        new ConnectedSession(null, Principal.of("all", "GATEWAY,CASHIER,ADMIN,BRIDGE,NODE", ""));
    long logPosition;
    long skippedNs;
    private long lastSessionId;
    private int genesisLevel = FeatureLevel.LATEST;

    ServiceFixture()
    {
        this(new VerdictStore());
    }

    ServiceFixture(final VerdictStore verdicts)
    {
        this.verdicts = verdicts;
        final ExecutionReportPublisher reports = new ExecutionReportPublisher(command, sessions, events, egress);
        core = new ExchangeStateMachine(new EventFanOut(new EventEncoder(command, events, status), reports));
        ingress = new IngressAdapter(
            command, core, events, reports, new ResultPublisher(command, events, egress), verdicts);
    }

    /** Replies, instead of sessions. */
    static final class KeptEgress extends Egress
    {
        final List<DirectBuffer> replies = new ArrayList<>();
        final List<ConnectedSession> receivers = new ArrayList<>();
        boolean isNearlyFull;
        boolean isLeader = true;
        /** The last event that was in the stream when the last reply left. */
        long eventSeqAtReply;
        private final ServiceStatus status;

        KeptEgress(final ServiceStatus status)
        {
            super(status);
            this.status = status;
        }

        @Override
        public boolean isSending()
        {
            return isLeader;
        }

        @Override
        protected void sendNow(final ConnectedSession session, final DirectBuffer buffer, final int length)
        {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, 0, length);
            replies.add(copy);
            receivers.add(session);
            eventSeqAtReply = status.eventSeq();
        }

        @Override
        public boolean isNearlyFull(final ConnectedSession session)
        {
            return isNearlyFull;
        }

        void forget()
        {
            replies.clear();
            receivers.clear();
        }

        /** Reports of orders that a session was sent since the last command. */
        List<ExecutionReportDecoder> reportsTo(final ConnectedSession session)
        {
            final List<ExecutionReportDecoder> reports = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++)
            {
                final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(replies.get(i), 0);
                if (receivers.get(i) == session && ExecutionReportDecoder.TEMPLATE_ID == header.templateId())
                {
                    reports.add(new ExecutionReportDecoder().wrapAndApplyHeader(replies.get(i), 0, header));
                }
            }
            return reports;
        }
    }

    /** Events, instead of a stream; positions as a stream has them. */
    static final class KeptEvents implements EventChannel
    {
        final List<UnsafeBuffer> frames = new ArrayList<>();
        /** What an event finds where it is written, as if the stream's memory had been used before. */
        byte filler = 0x77;
        long position;

        @Override
        public long claim(final long endPosition, final int length)
        {
            final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(FRAME_HEADER_LENGTH + length));
            frame.setMemory(0, frame.capacity(), filler);
            frames.add(frame);
            position = EventStream.positionAfter(position, length);
            Invariants.require(position == endPosition, "the stream is where its events put it");
            return frame.addressOffset() + FRAME_HEADER_LENGTH;
        }

        @Override
        public void commit()
        {
            final UnsafeBuffer frame = frames.getLast();
            frame.putInt(0, frame.capacity());
        }

        byte[] event(final int index)
        {
            final UnsafeBuffer frame = frames.get(index);
            final byte[] event = new byte[frame.capacity() - FRAME_HEADER_LENGTH];
            frame.getBytes(FRAME_HEADER_LENGTH, event);
            return event;
        }
    }

    /** As a node does that has nothing yet. */
    ServiceFixture startEmpty()
    {
        return start(RecordedTail.emptyAt(0));
    }

    ServiceFixture start(final RecordedTail recorded)
    {
        channel.position = recorded.streamPosition();
        events.start(channel, recorded);
        events.onNewLeadershipTerm(0);
        return this;
    }

    /** Give the service a message, and tell the last reply to it, or null. */
    DirectBuffer send(final int length)
    {
        return send(session, length);
    }

    DirectBuffer send(final ConnectedSession from, final int length)
    {
        egress.forget();
        logPosition += 256;
        ingress.onMessage(from, logPosition, NOW_NS + skippedNs + logPosition, buffer, 0, length);
        return egress.replies.isEmpty() ? null : egress.replies.getLast();
    }

    /** Nothing comes but time. */
    void tick(final long durationNs)
    {
        egress.forget();
        logPosition += 64;
        skippedNs += durationNs;
        ingress.onTimer(logPosition, NOW_NS + skippedNs + logPosition);
    }

    /** Nothing comes but time, up to an instant. */
    void tickTo(final long timeNs)
    {
        tick(timeNs - NOW_NS - skippedNs - logPosition - 64);
    }

    /** The next commands all come at this instant, because the core's time never goes back. */
    void stopClockAt(final long timeNs)
    {
        tickTo(timeNs);
        skippedNs = 0;
    }

    /** A session that gets the reports of its accounts. */
    ConnectedSession trader(final String id, final String accounts)
    {
        return trader(id, "TRADER", accounts);
    }

    ConnectedSession trader(final String id, final String roles, final String accounts)
    {
        final byte[] principal = Principal.of(id, roles, accounts).encode();
        final long sessionId = ++lastSessionId;
        sessions.open((ClientSession)Proxy.newProxyInstance(
            ClientSession.class.getClassLoader(), new Class<?>[]{ClientSession.class},
            (proxy, method, args) -> "id".equals(method.getName()) ? sessionId :
            "responseChannel".equals(method.getName()) ? "aeron:udp?endpoint=localhost:1" : principal));
        return sessions.get(sessionId);
    }

    ServiceFixture atLevel(final int featureLevel)
    {
        genesisLevel = featureLevel;
        return this;
    }

    int genesis()
    {
        new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(1).chainId(CHAIN_ID)
            .featureLevel(genesisLevel);
        return MessageHeaderEncoder.ENCODED_LENGTH + GenesisAtLevelEncoder.BLOCK_LENGTH;
    }

    int genesisAtFirstLevel()
    {
        new GenesisEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(1).chainId(CHAIN_ID);
        return MessageHeaderEncoder.ENCODED_LENGTH + GenesisEncoder.BLOCK_LENGTH;
    }

    int setFeatureLevel(final int featureLevel)
    {
        new SetFeatureLevelEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).featureLevel(featureLevel);
        return MessageHeaderEncoder.ENCODED_LENGTH + SetFeatureLevelEncoder.BLOCK_LENGTH;
    }

    int createAsset(final int assetId, final String code)
    {
        new CreateAssetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).assetId(assetId).scale((short)8).code(code);
        return MessageHeaderEncoder.ENCODED_LENGTH + CreateAssetEncoder.BLOCK_LENGTH;
    }

    int createInstrument()
    {
        createInstrument.wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1)
            .tickSize(1)
            .minPrice(1)
            .maxPrice(100_000_000)
            .lotSize(1)
            .minQuantity(1)
            .maxQuantity(1_000_000_000)
            .minNotional(0)
            .maxNotional(Long.MAX_VALUE / 2)
            .referencePrice(CreateInstrumentEncoder.referencePriceNullValue())
            .instrumentId(1)
            .baseAssetId(1)
            .quoteAssetId(2)
            .maxOpenOrders(100_000)
            .makerFeePpm(1000)
            .takerFeePpm(2000)
            .priceBandBps(0)
            .priceScale((short)2)
            .quantityScale((short)6)
            .instrumentStatus(InstrumentStatus.TRADING)
            .symbol("BTC_USDT");
        return MessageHeaderEncoder.ENCODED_LENGTH + CreateInstrumentEncoder.BLOCK_LENGTH;
    }

    int createAccount(final long accountId)
    {
        new CreateAccountEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).accountId(accountId).feeGroupId(0);
        return MessageHeaderEncoder.ENCODED_LENGTH + CreateAccountEncoder.BLOCK_LENGTH;
    }

    int deposit(final long accountId, final int assetId, final long amount, final String transferId)
    {
        new DepositEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).accountId(accountId).amount(amount).requestTimeNs(NOW_NS).assetId(assetId)
            .transferId(transferId);
        return MessageHeaderEncoder.ENCODED_LENGTH + DepositEncoder.BLOCK_LENGTH;
    }

    int limit(final long accountId, final Side side, final long price, final long quantity, final String id)
    {
        newOrder.wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1)
            .accountId(accountId)
            .price(price)
            .quantity(quantity)
            .quoteQuantity(NewOrderEncoder.quoteQuantityNullValue())
            .stopPrice(NewOrderEncoder.stopPriceNullValue())
            .displayQuantity(NewOrderEncoder.displayQuantityNullValue())
            .expireTimeNs(NewOrderEncoder.expireTimeNsNullValue())
            .requestTimeNs(NOW_NS + logPosition)
            .instrumentId(1)
            .side(side)
            .orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL)
            .clientOrderId(id);
        return MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.BLOCK_LENGTH;
    }

    /** Quotes that sell the same quantity at each price. */
    int asks(final long accountId, final long requestTimeNs, final long quantity, final long... prices)
    {
        final ReplaceQuotesEncoder quotes = new ReplaceQuotesEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).accountId(accountId).requestTimeNs(requestTimeNs).instrumentId(1);
        final ReplaceQuotesEncoder.LevelsEncoder levels = quotes.levelsCount(prices.length);
        for (final long price : prices)
        {
            levels.next().price(price).quantity(quantity).side(Side.SELL);
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + quotes.encodedLength();
    }

    int massCancel(final long accountId)
    {
        new MassCancelEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).accountId(accountId).requestTimeNs(NOW_NS + logPosition)
            .instrumentId(MassCancelEncoder.instrumentIdNullValue()).side(Side.NULL_VAL);
        return MessageHeaderEncoder.ENCODED_LENGTH + MassCancelEncoder.BLOCK_LENGTH;
    }

    int setStatus(final InstrumentStatus instrumentStatus)
    {
        new SetInstrumentStatusEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).instrumentId(1).instrumentStatus(instrumentStatus);
        return MessageHeaderEncoder.ENCODED_LENGTH + SetInstrumentStatusEncoder.BLOCK_LENGTH;
    }

    /** Genesis to money: eight events. */
    ServiceFixture setUp()
    {
        send(genesis());
        send(createAsset(1, "BTC"));
        send(createAsset(2, "USDT"));
        send(createInstrument());
        send(createAccount(1001));
        send(createAccount(1002));
        send(deposit(1001, 1, 1_000_000_000_000L, "d1"));
        send(deposit(1002, 2, 100_000_000_000_000_000L, "d2"));
        return this;
    }

    /**
     * Orders of every kind that there is something to remember of: an iceberg whose second part is begun, GTD, waiting,
     * triggered.
     */
    ServiceFixture variety(final String id)
    {
        final int length = limit(1001, Side.SELL, 5_000_200, 500, id + "-iceberg");
        newOrder.displayQuantity(100);
        send(length);
        send(limit(1001, Side.SELL, 5_000_200, 50, id + "-behind"));
        limit(1002, Side.BUY, 4_900_000, 70, id + "-triggered");
        newOrder.orderType(OrderType.STOP_LOSS_LIMIT).timeInForce(TimeInForce.GTD).stopPrice(5_000_200)
            .expireTimeNs(NOW_NS + 1_000_000_000_000L);
        send(length);
        limit(1002, Side.BUY, 0, 70, id + "-waiting");
        newOrder.orderType(OrderType.STOP_LOSS).stopPrice(9_000_000).price(NewOrderEncoder.priceNullValue());
        send(length);
        limit(1002, Side.BUY, 0, 70, id + "-budget");
        newOrder.orderType(OrderType.TAKE_PROFIT).stopPrice(3_000_000).price(NewOrderEncoder.priceNullValue())
            .quantity(NewOrderEncoder.quantityNullValue()).quoteQuantity(1_000_000_000_000L);
        send(length);
        limit(1002, Side.BUY, 4_000_000, 30, id + "-day");
        newOrder.timeInForce(TimeInForce.GTD).expireTimeNs(NOW_NS + 2_000_000_000_000L);
        send(length);
        send(limit(1002, Side.BUY, 5_000_200, 120, id + "-buyer"));
        return this;
    }

    /** Two orders that rest, one that takes both, a refusal: two, four and one events. */
    ServiceFixture trade(final String id)
    {
        send(limit(1001, Side.SELL, 5_000_000, 100, id + "-1"));
        send(limit(1001, Side.SELL, 5_000_100, 100, id + "-2"));
        send(limit(1002, Side.BUY, 5_000_100, 250, id + "-3"));
        send(limit(1002, Side.BUY, 0, 250, id + "-4"));
        return this;
    }
}
