package io.lockstep.settlement.loss;

import io.lockstep.client.DirectClients;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.core.command.CancelAllAfter;
import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.client.SetLimitEncoder;
import io.lockstep.sbe.client.SetMessageLimitEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.snapshot.CountdownRecordDecoder;
import io.lockstep.sbe.snapshot.LimitRecordDecoder;
import io.lockstep.sbe.snapshot.MakerProtectionRecordDecoder;
import io.lockstep.sbe.snapshot.MessageBudgetRecordDecoder;
import io.lockstep.service.SteppedExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The corrections bring back the settings of the lost history, and its feature level. */
class LostSettingsTest
{
    private static final long SECOND_NS = Duration.ofSeconds(1).toNanos();
    private static final long HOUR_NS = Duration.ofHours(1).toNanos();

    @TempDir
    private Path directory;
    private SteppedExchange original;
    private SteppedExchange restored;
    private long alice;
    private long bob;
    private int instrumentId;

    private void setUp(final int featureLevel)
    {
        final List<Command> commands = OracleRun.commands(1, 0, featureLevel);
        original = new SteppedExchange(commands, featureLevel).advance(commands.size());
        restored = new SteppedExchange(commands, featureLevel).advance(commands.size());
        for (final byte[] bytes : original.events())
        {
            final EventView event = new EventView().wrap(new UnsafeBuffer(bytes), 0);
            if (EventType.ACCOUNT_CREATED == event.type())
            {
                bob = alice;
                alice = event.account().accountId();
            }
            else if (EventType.INSTRUMENT_CREATED == event.type())
            {
                instrumentId = event.instrument().instrumentId();
            }
        }
    }

    private void protect(final SteppedExchange exchange, final long accountId, final long maxQuantity)
    {
        exchange.apply(new Command(exchange.nowNs() + 1, Command.Kind.MAKER_PROTECTION,
            new Command.NewProtection(accountId, instrumentId, maxQuantity, SECOND_NS)));
    }

    private static void arm(final SteppedExchange exchange, final long accountId, final long countdownNs)
    {
        final CancelAllAfter command = new CancelAllAfter();
        command.accountId = accountId;
        command.countdownNs = countdownNs;
        exchange.apply(new Command(exchange.nowNs() + 1, Command.Kind.CANCEL_AFTER, command));
    }

    /** From a snapshot, so that the test does not rely on the events. Deadlines are rounded to seconds from now. */
    private Map<String, Long> settings()
    {
        final Map<String, Long> settings = new TreeMap<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (final byte[] bytes : restored.snapshot())
        {
            final UnsafeBuffer record = new UnsafeBuffer(bytes);
            if (MakerProtectionRecordDecoder.TEMPLATE_ID == header.wrap(record, 0).templateId())
            {
                final MakerProtectionRecordDecoder it =
                    new MakerProtectionRecordDecoder().wrapAndApplyHeader(record, 0, header);
                assertEquals(List.of(instrumentId, SECOND_NS), List.of(it.instrumentId(), it.intervalNs()));
                settings.put("protection " + it.accountId(), it.maxQuantity());
            }
            else if (CountdownRecordDecoder.TEMPLATE_ID == header.templateId())
            {
                final CountdownRecordDecoder it = new CountdownRecordDecoder().wrapAndApplyHeader(record, 0, header);
                settings.put(
                    "switch " + it.accountId(), Math.round((it.deadlineNs() - restored.nowNs()) / (double)SECOND_NS));
            }
            else if (LimitRecordDecoder.TEMPLATE_ID == header.templateId())
            {
                final LimitRecordDecoder it = new LimitRecordDecoder().wrapAndApplyHeader(record, 0, header);
                settings.put("limit " + it.limitCode(), it.limitValue());
            }
            else if (MessageBudgetRecordDecoder.TEMPLATE_ID == header.templateId())
            {
                final MessageBudgetRecordDecoder it =
                    new MessageBudgetRecordDecoder().wrapAndApplyHeader(record, 0, header);
                settings.put("messages " + it.keyName(), (long)it.messagesPerSecond());
            }
        }
        return settings;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRestoreTheLastStateOfEachMakerProtection(final boolean isFromTables) throws IOException
    {
        setUp(FeatureLevel.LATEST);
        protect(original, bob, 3);
        protect(restored, bob, 3);
        protect(original, bob, 0);
        protect(original, alice, 5);
        protect(original, alice, 7);
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            final LossRecord record = isFromTables ?
                restore.record(restore.sharedSeq, restore.tables(restore.lost.size())).get(0) : restore.recordAll();
            assertEquals(Map.of("protection " + bob, 3L), settings());

            assertEquals(List.of(), restore.apply(record));

            assertEquals(Map.of("protection " + alice, 7L), settings());
            assertTrue(Files.readString(record.folder().resolve(ChangeLister.CHANGES))
                .contains(",MakerProtectionChanged,accountId=" + alice));
        }
    }

    @Test
    void shouldRestoreTheLastMessageLimitOfEachKey() throws IOException
    {
        setUp(FeatureLevel.LATEST);
        limitMessages("", 300);
        limitMessages("a,b", 100);
        limitMessages("a,b", 200);
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));

            assertEquals(Map.of("messages ", 300L, "messages a,b", 200L), settings());
        }
    }

    @Test
    void shouldRestoreTheLastValueOfEachLimit() throws IOException
    {
        setUp(FeatureLevel.LATEST);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final Map<String, Long> expected = new TreeMap<>();
        for (final LimitKind kind : LimitKind.values())
        {
            for (final long value : List.of(kind.max(), kind.min(), kind.max() + 1))
            {
                original.send(buffer, 0, new SetLimitEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .limitCode(kind.value()).limitValue(value).limit());
            }
            expected.put("limit " + kind.value(), kind.min());
        }
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));

            assertEquals(expected, settings());
        }
    }

    @Test
    void shouldMakeRoomForTheDepositsThatFollowedALostRaiseOfTheCapacity() throws IOException
    {
        setUp(FeatureLevel.LATEST);
        final long capacity = LimitKind.TRANSFER_CAPACITY.min();
        send(restored, (to) -> to.setLimit(LimitKind.TRANSFER_CAPACITY, capacity));
        send(original, (to) -> to.setLimit(LimitKind.TRANSFER_CAPACITY, capacity));
        send(original, (to) -> to.setLimit(LimitKind.TRANSFER_CAPACITY, 2 * capacity));
        try (CommandSender cashier = new CommandSender((listener) -> DirectClients.connect(original, listener)))
        {
            for (int i = 0; i <= capacity; i++)
            {
                final String transferId = "lost-" + i;
                assertEquals(RejectCode.NONE, cashier.send((to) -> to.deposit(alice, 1, 1, transferId)).rejectCode());
            }
        }
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));

            assertEquals(Map.of("limit " + LimitKind.TRANSFER_CAPACITY.value(), 2 * capacity), settings());
        }
    }

    private static void send(final SteppedExchange exchange, final ToLongFunction<ExchangeCommands> command)
    {
        try (CommandSender operator = new CommandSender((listener) -> DirectClients.connect(exchange, listener)))
        {
            assertEquals(RejectCode.NONE, operator.send(command).rejectCode());
        }
    }

    private void limitMessages(final String keyName, final int messagesPerSecond)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        original.send(buffer, 0, new SetMessageLimitEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .keyName(keyName).messagesPerSecond(messagesPerSecond).limit());
    }

    @Test
    void shouldKeepTheDeadlineOfADeadMansSwitch() throws IOException
    {
        setUp(FeatureLevel.LATEST);
        arm(original, bob, 2 * HOUR_NS);
        arm(restored, bob, 2 * HOUR_NS);
        arm(original, bob, 0);
        arm(original, alice, HOUR_NS);
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            final LossRecord record = restore.recordAll();
            restore.pass(Duration.ofMinutes(59));

            assertEquals(List.of(), restore.apply(record));

            assertEquals(Map.of("switch " + alice, 60L), settings());
            assertFalse(Files.readString(record.folder().resolve(ChangeLister.CHANGES)).contains("DeadMansSwitch"));
        }
    }

    @Test
    void shouldFireAnOverdueSwitchBeforeTheOpening() throws IOException
    {
        setUp(FeatureLevel.LATEST);
        arm(original, alice, 2 * HOUR_NS);
        arm(restored, alice, 2 * HOUR_NS);
        arm(original, alice, SECOND_NS);
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            restore.pass(Duration.ofMinutes(1));

            assertEquals(List.of(), restore.apply(restore.recordAll()));

            assertEquals(RejectCode.NONE, restore.send((to) -> to.openExchange()).rejectCode());
            assertEquals(Map.of(), settings());
        }
    }

    @Test
    void shouldRaiseTheLevelOfABackupBeforeTheSettingsThatNeedIt() throws IOException
    {
        setUp(8);
        send(original, (to) -> to.setFeatureLevel(9));
        protect(original, alice, 5);
        try (RestoreFixture restore = new RestoreFixture(directory, original, restored, 0))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));

            assertEquals(9, restored.core().featureLevel());
            assertEquals(Map.of("protection " + alice, 5L), settings());
        }
    }
}
