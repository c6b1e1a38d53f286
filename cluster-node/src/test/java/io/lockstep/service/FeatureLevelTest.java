package io.lockstep.service;

import io.lockstep.feature.Feature;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.AccountSeqReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.GenesisEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.ReplaceQuotesEncoder;
import io.lockstep.sbe.common.GroupSizeEncodingEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.service.ingress.CommandKind;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * During a rolling upgrade, old and new nodes share a cluster. Until the feature level is raised, a new node must
 * reject the same commands as an old one, with the same effect.
 */
class FeatureLevelTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final ServiceFixture service = new ServiceFixture().startEmpty();

    private RejectCode send(final int length)
    {
        return new CommandResultDecoder()
            .wrapAndApplyHeader(service.send(length), 0, new MessageHeaderDecoder()).code();
    }

    /** Zeros in place of its fields: what matters is whether anybody looks at them. */
    private RejectCode sendEmpty(final CommandKind kind)
    {
        final int length = HEADER + kind.blockLength;
        final UnsafeBuffer message = new UnsafeBuffer(
            new byte[length + (CommandKind.REPLACE_QUOTES == kind ? GroupSizeEncodingEncoder.ENCODED_LENGTH : 0)]);
        if (CommandKind.REPLACE_QUOTES == kind)
        {
            new ReplaceQuotesEncoder().wrap(message, HEADER).levelsCount(0);
        }
        new MessageHeaderEncoder().wrap(message, 0)
            .blockLength(kind.blockLength).templateId(kind.templateId).schemaId(GenesisEncoder.SCHEMA_ID).version(0);
        service.egress.forget();
        service.logPosition += 64;
        service.ingress.onMessage(
            service.session, service.logPosition, service.core.nowNs() + 1_000, message, 0, message.capacity());
        if (CommandKind.STANDBY_ACK == kind && service.egress.replies.isEmpty())
        {
            return RejectCode.NONE;
        }
        final MessageHeaderDecoder reply = new MessageHeaderDecoder().wrap(service.egress.replies.get(0), 0);
        return AccountSeqReportDecoder.TEMPLATE_ID == reply.templateId() ? RejectCode.NONE :
            new CommandResultDecoder().wrapAndApplyHeader(reply.buffer(), 0, reply).code();
    }

    private static Stream<CommandKind> laterCommands()
    {
        return Arrays.stream(CommandKind.values()).filter((kind) -> kind.featureLevel > 0);
    }

    @ParameterizedTest
    @MethodSource("laterCommands")
    void shouldTakeLaterCommandsFromTheirLevelOn(final CommandKind kind)
    {
        assertEquals(RejectCode.NONE, send(service.genesisAtFirstLevel()));
        final long nowNs = service.core.nowNs();
        final long chainHash = service.events.chainHash();
        assertEquals(RejectCode.UNKNOWN_MESSAGE, sendEmpty(kind));
        assertEquals(nowNs, service.core.nowNs(), "the time of a refused message does not count");
        assertEquals(chainHash, service.events.chainHash());

        assertEquals(RejectCode.NONE, send(service.setFeatureLevel(kind.featureLevel)));
        assertNotEquals(RejectCode.UNKNOWN_MESSAGE, sendEmpty(kind));
    }

    /** A billion coins at 0.0000004 leave enough of 50,000 for more coins than a quantity can express. */
    @ParameterizedTest
    @CsvSource({"4, -6046744073709551616", "5, 9223372036800000000"})
    void shouldSaturateTheOpenQuantityOfAnOrderByQuoteQuantity(final int featureLevel, final long leavesQuantity)
    {
        final long coin = 100_000_000;
        service.send(service.genesisAtFirstLevel());
        service.send(service.setFeatureLevel(featureLevel));
        service.send(service.createAsset(1, "BTT"));
        service.send(service.createAsset(2, "USDT"));
        final int instrument = service.createInstrument();
        service.createInstrument.priceScale((short)8).quantityScale((short)8).lotSize(coin).minQuantity(coin)
            .maxQuantity(1_000_000_000 * coin).maxPrice(50);
        assertEquals(RejectCode.NONE, send(instrument));
        service.send(service.createAccount(7));
        service.send(service.createAccount(8));
        service.send(service.deposit(7, 1, 1_000_000_000 * coin, "d"));
        service.send(service.deposit(8, 2, 50_000 * coin, "d"));
        service.send(service.limit(7, Side.SELL, 40, 1_000_000_000 * coin, "s"));
        final int order = service.limit(8, Side.BUY, NewOrderEncoder.priceNullValue(), 0, "b");
        service.newOrder.orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC)
            .quantity(NewOrderEncoder.quantityNullValue()).quoteQuantity(50_000 * coin);
        service.send(order);

        final int last = service.channel.frames.size() - 1;
        assertEquals(leavesQuantity, new TradeDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(service.channel.event(last - 1)), 0, new MessageHeaderDecoder()).buyerLeavesQuantity());
        assertEquals(leavesQuantity, new OrderClosedDecoder().wrapAndApplyHeader(
            new UnsafeBuffer(service.channel.event(last)), 0, new MessageHeaderDecoder()).leavesQuantity());
    }

    @Test
    void shouldHaveACommandOrARuleOfEachLevel()
    {
        for (int level = 0; level <= FeatureLevel.LATEST; level++)
        {
            final int wanted = level;
            assertTrue(Arrays.stream(CommandKind.values()).anyMatch((kind) -> wanted == kind.featureLevel) ||
                Arrays.stream(Feature.values()).anyMatch((feature) -> wanted == feature.level()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, FeatureLevel.LATEST + 1, Integer.MAX_VALUE})
    void shouldRejectALevelThatItDoesNotKnow(final int featureLevel)
    {
        service.send(service.genesis());
        assertEquals(FeatureLevel.LATEST, service.core.featureLevel());
        assertEquals(RejectCode.INVALID_REFERENCE_DATA, send(service.setFeatureLevel(featureLevel)));
        assertEquals(FeatureLevel.LATEST, service.core.featureLevel());
        assertEquals(RejectCode.NONE, send(service.setFeatureLevel(FeatureLevel.LATEST)));
    }

    /** A set-up program asks for the latest level of its own release. */
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 7, 8})
    void shouldAcceptTheLevelOfAnEarlierReleaseOnANewExchange(final int featureLevel)
    {
        service.send(service.genesis());
        assertEquals(RejectCode.NONE, send(service.setFeatureLevel(featureLevel)));
        assertEquals(FeatureLevel.LATEST, service.core.featureLevel());
    }

    @Test
    void shouldRejectALowerLevelAtLevel8()
    {
        service.send(service.genesisAtFirstLevel());
        service.send(service.setFeatureLevel(8));
        assertEquals(RejectCode.INVALID_REFERENCE_DATA, send(service.setFeatureLevel(7)));
        assertEquals(8, service.core.featureLevel());
    }
}
