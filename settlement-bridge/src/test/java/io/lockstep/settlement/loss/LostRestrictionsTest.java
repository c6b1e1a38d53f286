package io.lockstep.settlement.loss;

import io.lockstep.client.AccountRequest;
import io.lockstep.client.ApiKeyRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.InstrumentUpdateRequest;
import io.lockstep.client.event.EventView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ApprovalKind;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.event.ApprovalChangedEncoder;
import io.lockstep.settlement.operations.OperationKeys;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Halts and withdrawn rights of the lost history must hold after the corrections as they did before. */
class LostRestrictionsTest
{
    private static final int NEW_MARKET = 77;

    @TempDir
    private Path directory;

    private static long halt(final ExchangeCommands to)
    {
        return to.attributed("bob", "bad prices", ExchangeCommands::haltTrading);
    }

    private static ToLongFunction<ExchangeCommands> status(final int instrumentId, final InstrumentStatus status)
    {
        return (to) -> to.setInstrumentStatus(instrumentId, status);
    }

    private static ToLongFunction<ExchangeCommands> market(final int instrumentId, final InstrumentStatus status)
    {
        return (to) -> to.createInstrument(new InstrumentRequest().instrumentId(instrumentId).symbol("M" + instrumentId)
            .baseAssetId(71).quoteAssetId(72).priceScale(2).quantityScale(2).tickSize(1).minPrice(1).maxPrice(1_000)
            .lotSize(1).minQuantity(1).maxQuantity(1_000).minNotional(1).maxNotional(1_000_000_000).maxOpenOrders(9)
            .instrumentStatus(status));
    }

    private RestoreFixture lose(final List<ToLongFunction<ExchangeCommands>> commands)
    {
        return new RestoreFixture(directory, 1, 0, 0, (send) ->
        {
            send.accept((to) -> to.createAsset(71, 8, "LOSTA"));
            send.accept((to) -> to.createAsset(72, 8, "LOSTB"));
            commands.forEach(send);
        });
    }

    /** An operator's restriction comes before the corrections are applied, or meanwhile. */
    private static void apply(
        final RestoreFixture restore, final LossRecord record, final boolean isMeanwhile,
        final ToLongFunction<ExchangeCommands> restriction) throws IOException
    {
        if (!isMeanwhile)
        {
            restore.send(restriction);
        }
        assertEquals(List.of(), restore.apply(record, isMeanwhile ? List.of(restriction) : List.of()));
    }

    private static List<String> statuses(final RestoreFixture restore, final int count)
    {
        final Map<String, String> settings = new HistoryOutcome(restore.restoredEvents()).settings;
        return IntStream.range(0, count).mapToObj((i) -> settings.get("status " + (NEW_MARKET + i))).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldResumeWhatALostHaltStopped(final boolean isAttributed) throws IOException
    {
        try (RestoreFixture restore = lose(List.of(
            market(NEW_MARKET, InstrumentStatus.TRADING),
            market(NEW_MARKET + 1, InstrumentStatus.TRADING), status(NEW_MARKET + 1, InstrumentStatus.POST_ONLY),
            market(NEW_MARKET + 2, InstrumentStatus.TRADING), status(NEW_MARKET + 2, InstrumentStatus.HALT),
            market(NEW_MARKET + 3, InstrumentStatus.TRADING),
            market(NEW_MARKET + 4, InstrumentStatus.TRADING),
            isAttributed ? LostRestrictionsTest::halt : ExchangeCommands::haltTrading,
            status(NEW_MARKET + 3, InstrumentStatus.HALT), status(NEW_MARKET + 4, InstrumentStatus.TRADING),
            market(NEW_MARKET + 5, InstrumentStatus.TRADING))))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));
            assertEquals(List.of("HALT", "HALT", "HALT", "HALT", "TRADING", "TRADING"), statuses(restore, 6));

            restore.send(ExchangeCommands::resumeTrading);

            assertEquals(List.of("TRADING", "POST_ONLY", "HALT", "HALT", "TRADING", "TRADING"), statuses(restore, 6));
        }
    }

    @Test
    void shouldSetALostReferencePriceThatIsOffALaterTick() throws IOException
    {
        try (RestoreFixture restore = lose(List.of(
            market(NEW_MARKET, InstrumentStatus.TRADING), (to) -> to.setReferencePrice(NEW_MARKET, 114),
            (to) -> to.updateInstrument(new InstrumentUpdateRequest().instrumentId(NEW_MARKET).tickSize(10)))))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));

            final Map<String, String> settings = new HistoryOutcome(restore.restoredEvents()).settings;
            assertEquals("114", settings.get("price " + NEW_MARKET));
            assertEquals("10 1", settings.get("steps " + NEW_MARKET));
        }
    }

    @Test
    void shouldResumeAfterALostHaltOfTheOnlyTradingMarket() throws IOException
    {
        try (RestoreFixture restore = lose(List.of(
            LostRestrictionsTest::halt, market(NEW_MARKET, InstrumentStatus.TRADING), LostRestrictionsTest::halt)))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));
            assertEquals(List.of("HALT"), statuses(restore, 1));

            restore.send(ExchangeCommands::resumeTrading);

            assertEquals(List.of("TRADING"), statuses(restore, 1));
        }
    }

    @Test
    void shouldKeepTheHaltOpenWhileAnEarlierStatusIsOpen() throws IOException
    {
        try (RestoreFixture restore =
            lose(List.of(market(NEW_MARKET, InstrumentStatus.TRADING), LostRestrictionsTest::halt)))
        {
            final LossRecord record = restore.recordAll();
            restore.send((to) -> to.createAsset(90, 8, "LOSTA"));

            final List<String> open = restore.apply(record);

            assertTrue(open.getLast().contains("HALT_TRADING: FAILED, it waits"), open::toString);
        }
    }

    @Test
    void shouldSetALostTransferRuleAndALostFence() throws IOException
    {
        try (RestoreFixture restore =
            lose(List.of((to) -> to.setTransferRule(71, 5, 6), (to) -> to.setPayoutFence(true))))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));
            assertTrue(restore.send((to) -> to.setTransferRule(71, 5, 6)).duplicate());
            assertTrue(restore.send((to) -> to.setPayoutFence(true)).duplicate());
        }
    }

    @Test
    void shouldRejectTheCopyOfAKafkaRecordWithoutATimestamp() throws IOException
    {
        // Kafka is lost with its results, so only the events tell of the reject.
        try (RestoreFixture restore = new RestoreFixture(directory, 1, 0, 0, (send) ->
        {
            send.accept((to) -> to.createAsset(71, 8, "LOSTA"));
            send.accept((to) -> to.createAccount(7_001, 0));
            send.accept(new RestoreFixture.Rejected((to) -> to.withdraw(7_001, 71, 5, "rejected")));
            send.accept(new RestoreFixture.Rejected((to) -> to.withdraw(7_001, 71, 5, "rejected")));
            send.accept((to) -> to.deposit(7_001, 71, 10, "in"));
        }))
        {
            assertEquals(List.of(), restore.apply(restore.recordAll()));
            restore.send(ExchangeCommands::openExchange);

            assertEquals(List.of(RejectCode.STALE_REQUEST, RejectCode.NONE), Stream.of("rejected", "new").map((id) ->
                restore.send((to) -> to.idempotent(OperationKeys.of(false, 7_001, 71, 5, id, restore.nowNs()),
                (keyed) -> keyed.withdraw(7_001, 71, 5, id))).rejectCode()).toList());
        }
    }

    @Test
    void shouldRestoreAKeyUnderTheRuleOfItsTime() throws IOException
    {
        try (RestoreFixture restore = lose(List.of((to) -> to.setApprovalRule(71, 9, 9),
            (to) -> to.putApiKey(new ApiKeyRequest().action(ApiKeyAction.CREATE).digest(1, 1).name("staff")
                .permissions(8).keyVersion(1).sealed(new byte[]{1})), (to) -> to.setApprovalRule(71, 5, 5))))
        {
            final CorrectionLog log = new CorrectionLog(restore.recordAll());
            assertEquals("[CREATE_ASSET, CREATE_ASSET, SET_APPROVAL_RULE, RESTORE_KEY, SET_APPROVAL_RULE]",
                log.openIds().stream().map((id) -> log.correction(id).action()).toList().toString());
        }
    }

    @Test
    void shouldRestoreKeysBeforeAnyBalance() throws IOException
    {
        try (RestoreFixture restore = lose(List.of(
            (to) -> to.createAccount(7_001, 0), (to) -> to.deposit(7_001, 71, 5, "in"),
            (to) -> to.putApiKey(new ApiKeyRequest().action(ApiKeyAction.CREATE).digest(1, 1).name("key")
                .permissions(16).keyVersion(1).sealed(new byte[]{1})))))
        {
            final CorrectionLog log = new CorrectionLog(restore.recordAll());

            assertEquals(List.of(CorrectionAction.RESTORE_KEY, CorrectionAction.DEPOSIT), log.openIds().stream()
                .map((id) -> log.correction(id).action()).filter((it) -> !it.name().startsWith("CREATE")).toList());
        }
    }

    @ParameterizedTest
    @CsvSource({"DECLINED, ADJUSTMENT, 1", "APPLIED, RULE, 1", "DECLINED, WITHDRAWAL, 1", "APPLIED, KEY, 0",
        "PERMITTED, WITHDRAWAL, 0"})
    void shouldDeclineAnApprovalOfTheBackupThatHasEnded(
        final ApprovalStatus status, final ApprovalKind kind, final int count) throws IOException
    {
        try (RestoreFixture restore = lose(List.of()))
        {
            restore.send((to) -> to.createAsset(71, 8, "LOSTA"));
            restore.send((to) -> to.setApprovalRule(71, 0, 0));
            assertEquals(RejectCode.APPROVAL_REQUIRED,
                restore.send((to) -> to.setApprovalRule(71, 9, 9)).rejectCode());
            final List<SettlementEvent> events = List.copyOf(restore.restoredEvents());
            final MarketNames names = new MarketNames(ReferenceData.EMPTY);
            events.forEach((event) -> names.learn(new EventView().wrap(event.buffer(), 0)));
            final UnsafeBuffer ended = new UnsafeBuffer(events.get(events.size() - 2).bytes().clone());
            new ApprovalChangedEncoder().wrap(ended, MessageHeaderEncoder.ENCODED_LENGTH)
                .approval().status(status).kind(kind);
            final EventView view = new EventView().wrap(ended, 0);
            final long approvalId = view.approval().approval().approvalId();
            final CorrectionPlanner planner = new CorrectionPlanner(names, 0, 1);

            restore.send((to) -> to.revokeApiKey(1, 1));
            planner.onEvent(view);
            restore.restoredEvents().stream().skip(events.size())
                .forEach((event) -> planner.onEvent(new EventView().wrap(event.buffer(), 0)));

            final List<Correction> corrections = new ArrayList<>(planner.finish());
            assertEquals(
                CorrectionAction.REVOKE_KEY, corrections.remove(ApprovalStatus.DECLINED == status ? 1 : 0).action());
            assertEquals(count, corrections.size());
            corrections.forEach((it) -> restore.send((to) -> it.action().send(to, it, null)));
            assertEquals(0 == count ? RejectCode.SAME_PERSON : RejectCode.UNKNOWN_APPROVAL,
                restore.send((to) -> to.decideApproval(approvalId, true)).rejectCode());
        }
    }

    @ParameterizedTest
    @CsvSource({"true, HALT, POST_ONLY, false", "false, TRADING, HALT, false", "true, HALT, POST_ONLY, true",
        "false, TRADING, HALT, true"})
    void shouldKeepAHaltThatWasMadeSinceTheRestore(
        final boolean isOfAll, final String other, final String resumed, final boolean isMeanwhile) throws IOException
    {
        try (RestoreFixture restore = lose(List.of(market(NEW_MARKET, InstrumentStatus.TRADING),
            status(NEW_MARKET, InstrumentStatus.POST_ONLY), market(NEW_MARKET + 1, InstrumentStatus.TRADING))))
        {
            restore.send((to) -> to.createAsset(71, 8, "LOSTA"));
            restore.send((to) -> to.createAsset(72, 8, "LOSTB"));
            restore.send(market(NEW_MARKET, InstrumentStatus.TRADING));

            apply(restore, restore.recordAll(), isMeanwhile,
                isOfAll ? LostRestrictionsTest::halt : status(NEW_MARKET, InstrumentStatus.HALT));

            assertEquals(List.of("HALT", other), statuses(restore, 2));
            restore.send(ExchangeCommands::resumeTrading);
            assertEquals(List.of(resumed, "TRADING"), statuses(restore, 2));
        }
    }

    @ParameterizedTest
    @CsvSource({"ACTIVE, SUSPENDED, false", "CANCEL_ONLY, SUSPENDED, false", "SUSPENDED, CANCEL_ONLY, false",
        "ACTIVE, SUSPENDED, true", "CANCEL_ONLY, SUSPENDED, true", "SUSPENDED, CANCEL_ONLY, true"})
    void shouldKeepTheStricterStatusOfAnAccountAndCorrectItsFees(
        final AccountStatus lost, final AccountStatus since, final boolean isMeanwhile) throws IOException
    {
        try (RestoreFixture restore = lose(List.of((to) -> to.createAccount(7_001, 0),
            (to) -> to.updateAccount(new AccountRequest().accountId(7_001).feeGroupId(3).accountStatus(lost)))))
        {
            final LossRecord record = restore.recordAll();
            restore.send((to) -> to.createAccount(7_001, 0));

            apply(restore, record, isMeanwhile,
                (to) -> to.updateAccount(new AccountRequest().accountId(7_001).accountStatus(since)));

            assertTrue(restore.send((to) -> to.updateAccount(new AccountRequest().accountId(7_001).feeGroupId(3)
                .accountStatus(AccountStatus.SUSPENDED))).duplicate());
        }
    }
}
