package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.BalanceChangedEncoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderAcceptedEncoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.event.TradeEncoder;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Injects one fault at a time, and expects only the matching check to fail. */
@Timeout(30)
@Tag("system")
class VerificationTest
{
    private static final int BUSY_PARTITION = ExpectedLegs.partition(1001);

    private final VerifiedSystem system = new VerifiedSystem();

    @BeforeEach
    void fill()
    {
        system.use(EventStreamFixture.random(11, VerifiedSystem.EVENTS).events());
    }

    @Test
    void shouldFindNothingWrongInASoundSystem()
    {
        system.expectOnly();
    }

    @Test
    void shouldFindAGapInTheStream()
    {
        system.otherNode.remove(100);
        final Set<String> broken = system.broken();
        assertTrue(broken.containsAll(Set.of("node 1 sequence", "node 1 chain", "nodes agree")), broken.toString());
    }

    @Test
    void shouldFindABrokenChain()
    {
        final SettlementEvent event = system.otherNode.get(100);
        final byte[] bytes = event.bytes().clone();
        bytes[60] ^= 1;
        system.otherNode.set(100,
            new SettlementEvent(event.eventSeq(), event.position(), event.chainHash(), event.chainId(), bytes));
        system.expectOnly("node 1 chain");
    }

    @Test
    void shouldFindNodesThatDiffer()
    {
        final EventStreamFixture other = new EventStreamFixture();
        for (int i = 0; i < system.events.size(); i++)
        {
            final byte[] bytes = system.events.get(i).bytes().clone();
            bytes[60] ^= (byte)(300 == i ? 1 : 0);
            other.append(bytes);
        }
        system.otherNode = other.events();
        system.expectOnly("nodes agree");
    }

    @Test
    void shouldFindANodeThatEndsEarly()
    {
        system.otherNode.subList(VerifiedSystem.EVENTS / 2, system.otherNode.size()).clear();
        system.expectOnly("nodes agree");
    }

    @Test
    void shouldFindMoneyFromNowhere()
    {
        system.forge(system.find(BalanceChangedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final BalanceChangedDecoder before = new EventView().wrap(buffer, 0).balance();
            final BalanceChangedEncoder change = new BalanceChangedEncoder();
            change.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
            change.balance().available(before.balance().available() + 1);
        });
        final Set<String> broken = system.broken();
        assertTrue(broken.containsAll(Set.of("conservation", "balances recomputed")), broken.toString());
    }

    @Test
    void shouldFindASkippedVersion()
    {
        system.forge(system.find(OrderAcceptedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final OrderAcceptedDecoder before = new EventView().wrap(buffer, 0).accepted();
            final OrderAcceptedEncoder order = new OrderAcceptedEncoder();
            order.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
            order.balance().version(before.balance().version() + 100);
        });
        assertTrue(system.broken().contains("versions"));
    }

    @Test
    void shouldFindAHoldThatNoOrderReserves()
    {
        system.forge(system.find(OrderClosedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final OrderClosedDecoder before = new EventView().wrap(buffer, 0).closed();
            final io.lockstep.sbe.event.OrderClosedEncoder order = new io.lockstep.sbe.event.OrderClosedEncoder();
            order.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
            order.releasedAmount(before.releasedAmount() - 1);
            order.balance().available(before.balance().available() - 1).held(before.balance().held() + 1);
        });
        final Set<String> broken = system.broken();
        assertTrue(broken.contains("fills within orders"), broken.toString());
    }

    @Test
    void shouldFindAHeldAmountThatDiffersFromTheReservations()
    {
        system.forge(system.find(OrderAcceptedDecoder.TEMPLATE_ID), (buffer) ->
        {
            final OrderAcceptedDecoder before = new EventView().wrap(buffer, 0).accepted();
            final OrderAcceptedEncoder order = new OrderAcceptedEncoder();
            order.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
            order.balance().available(before.balance().available() - 1).held(before.balance().held() + 1);
        });
        assertTrue(system.broken().contains("held equals open reservations"));
    }

    @Test
    void shouldFindAWrongQuoteAmount()
    {
        forgeTrade((before, trade) -> trade.quoteAmount(before.quoteAmount() + 1));
        assertTrue(system.broken().contains("trade amounts"));
    }

    @Test
    void shouldFindAFillBeyondTheOrder()
    {
        forgeTrade((before, trade) -> trade.buyerCumQuantity(before.buyerCumQuantity() + 1));
        assertTrue(system.broken().contains("fills within orders"));
    }

    @Test
    void shouldFindALostReport()
    {
        forgeTrade((before, trade) -> trade.sellerAccountSeq(before.sellerAccountSeq() + 1));
        assertTrue(system.broken().contains("account sequences"));
    }

    private interface TradeChange
    {
        void apply(TradeDecoder before, TradeEncoder trade);
    }

    private void forgeTrade(final TradeChange change)
    {
        system.forge(system.find(TradeDecoder.TEMPLATE_ID), (buffer) ->
        {
            final TradeDecoder before = new EventView().wrap(buffer, 0).trade();
            final TradeEncoder trade = new TradeEncoder();
            trade.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
            change.apply(before, trade);
        });
    }

    @Test
    void shouldFindALostKafkaEvent()
    {
        system.outputs.remove(50);
        system.expectOnly("kafka engine.outputs");
    }

    @Test
    void shouldFindAMissingKafkaTail()
    {
        system.outputs.remove(system.outputs.size() - 1);
        system.expectOnly("kafka engine.outputs");
    }

    @Test
    void shouldFindAChangedKafkaEvent()
    {
        final SettlementEvent event = system.outputs.get(50);
        final byte[] bytes = event.bytes().clone();
        bytes[70] ^= 4;
        system.outputs.set(50,
            new SettlementEvent(event.eventSeq(), event.position(), event.chainHash(), event.chainId(), bytes));
        system.expectOnly("kafka engine.outputs");
    }

    @Test
    void shouldFindARepeatedKafkaEvent()
    {
        system.outputs.add(51, system.outputs.get(50));
        system.expectOnly("kafka engine.outputs");
    }

    @Test
    void shouldFindALostBalanceEvent()
    {
        system.legs.remove(77);
        system.expectOnly("kafka balance.events");
    }

    @Test
    void shouldNotMissBalanceEventsThatKafkaHasDeleted()
    {
        for (int partition = 0; partition < KafkaTopics.BALANCE_PARTITIONS; partition++)
        {
            system.expire(partition, system.partition(partition).size() * partition / 3);
        }
        system.expectOnly();
    }

    @Test
    void shouldFindALostBalanceEventAfterThoseThatKafkaHasDeleted()
    {
        system.expire(BUSY_PARTITION, 100);
        system.legs.remove(system.partition(BUSY_PARTITION).get(1));
        system.expectOnly("kafka balance.events");
    }

    @Test
    void shouldFindALostBalanceEventWhereKafkaHasDeletedAllBeforeIt()
    {
        system.expire(BUSY_PARTITION, 100);
        system.legs.remove(system.partition(BUSY_PARTITION).get(0));
        system.expectOnly("kafka balance.events");
    }

    @Test
    void shouldFindALostBalanceEventInAPartitionOfWhichKafkaHasDeletedTheRest()
    {
        final int count = system.partition(BUSY_PARTITION).size();
        system.legs.remove(system.partition(BUSY_PARTITION).get(count - 1));
        system.expire(BUSY_PARTITION, count - 1);
        system.expectOnly("kafka balance.events");
    }

    @Test
    void shouldFindALossAtTheBeginningWhenKafkaHasDeletedNothing()
    {
        system.legs.remove(system.partition(BUSY_PARTITION).get(0));
        system.expectOnly("kafka balance.events");
    }

    @Test
    void shouldFindADoubledBalanceEvent()
    {
        system.legs.add(system.legs.get(77));
        system.expectOnly("kafka balance.events");
    }

    @Test
    void shouldFindADecimalPointInTheWrongPlace()
    {
        final String text = (String)system.legs.get(77).get("avail");
        system.legs.get(77).put("avail", new BigDecimal(text).movePointLeft(1).toPlainString());
        system.expectOnly("kafka balance.events");
    }
}
