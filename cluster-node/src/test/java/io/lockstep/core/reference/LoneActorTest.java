package io.lockstep.core.reference;

import io.lockstep.core.Approval;
import io.lockstep.core.ApprovalRule;
import io.lockstep.core.BalanceChange;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.NoEvents;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.reference.Command.Kind;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApprovalStatus;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SiteChange;
import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Searches for commands of one actor that break the invariant of docs/operating/back-office.md. The actor has one
 * credential, and gains each key that it creates or rotates, even once that is revoked. Colleagues decide nothing, but
 * a real restore may happen at any time. The long run has {@code -Dlockstep.sequences=1000000}.
 */
class LoneActorTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("lockstep.sequences", 20_000);
    private static final int SEQUENCES_PER_CORE = 500;
    private static final int COMMANDS = 24;
    private static final int CASHIER = 4;
    private static final int ADMIN = 8;
    private static final int ASSET = 1;
    private static final long TOKEN_DIGEST = 77;

    private final Chance chance = new Chance(SEED);
    /** The shortest sequence for each kind of breach. */
    private final Map<String, List<String>> breaches = new TreeMap<>();
    private final List<Command> sent = new ArrayList<>();
    private final List<Credential> owned = new ArrayList<>();
    private final List<ModelKey> keys = new ArrayList<>();
    private final List<Long> approvalIds = new ArrayList<>();
    private CoreTarget core;
    private boolean hasTransferRule;
    private String breach;
    private long nowNs;
    private long lastId;

    private record Credential(Sender sender, int permissions)
    {
    }

    private final class InvariantChecker extends NoEvents
    {
        @Override
        public void onBalanceChanged(final BalanceChange change)
        {
            final boolean isOwnRight = !hasTransferRule && 0 != (owned.get(0).permissions & CASHIER) &&
                (BalanceReason.DEPOSIT == change.reason || NULL_VALUE != change.counterpartyAccountId);
            breach = isOwnRight ? breach : change.reason.name();
        }

        /** Every threshold is 0, so any change loosens it. */
        @Override
        public void onApprovalRuleChanged(final int assetId, final ApprovalRule rule)
        {
            breach = "RULE";
        }

        @Override
        public void onApprovalChanged(final Approval approval)
        {
            approvalIds.add(approval.approvalId);
            if (ApprovalStatus.APPLIED == approval.status || ApprovalStatus.PERMITTED == approval.status)
            {
                breach = "approved " + approval.kind;
            }
        }

        @Override
        public void onSiteChanged(
            final SiteChange change, final long epoch, final long accountId, final RequestId transferId,
            final ClosureReason closure, final long lastTradeId)
        {
            breach = SiteChange.FENCE_LIFTED == change || SiteChange.KEYS_UNLOCKED == change ? change.name() : breach;
        }
    }

    @Test
    void shouldFindTheWaysAroundTheRulesOfLevel7()
    {
        search(7, 600);
        assertTrue(
            breaches.keySet().containsAll(List.of("OPERATOR: ADJUSTMENT", "OPERATOR: RULE", "API_KEY: DEPOSIT")),
            breaches::toString);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void shouldFindNoWayAroundTheSecondPerson()
    {
        search(FeatureLevel.LATEST, SEQUENCES);
        assertEquals(Map.of(), breaches);
    }

    private void search(final int featureLevel, final int sequenceCount)
    {
        for (int i = 0; i < sequenceCount; i++)
        {
            owned.clear();
            owned.add(chance.of(
                new Credential(Sender.OPERATOR, ADMIN | CASHIER), new Credential(Sender.OPERATOR, ADMIN | CASHIER),
                new Credential(Sender.key("actor" + i), ADMIN), new Credential(Sender.key("actor" + i), ADMIN),
                new Credential(Sender.key("actor" + i), ADMIN | CASHIER), new Credential(Sender.CASHIER, CASHIER)));
            if (0 == i % SEQUENCES_PER_CORE || "RULE".equals(breach))
            {
                setUp(featureLevel);
            }
            reset();
            for (int n = 0; n < COMMANDS && null == breach; n++)
            {
                act();
            }
            if (null != breach)
            {
                breaches.merge(owned.get(0).sender.role() + ": " + breach, sent.stream().map(Command::text).toList(),
                    (one, other) -> one.size() <= other.size() ? one : other);
            }
        }
        System.out.println("seed " + SEED + ", level " + featureLevel + ", " + sequenceCount + " sequences of " +
            COMMANDS + " commands; breaches: " + breaches.keySet());
    }

    private void setUp(final int featureLevel)
    {
        core = new CoreTarget(new ExchangeStateMachine(new InvariantChecker()), featureLevel);
        nowNs = 1;
        keys.clear();
        hasTransferRule = featureLevel >= 8 && chance.oneIn(2);
        assertTrue(send(Sender.PREPARER, Kind.GENESIS, 1L));
        assertTrue(send(Sender.PREPARER, Kind.ASSET, new Asset(ASSET, 2, Code16.of("EUR"))));
        assertTrue(send(Sender.PREPARER, Kind.ACCOUNT, new Command.NewAccount(7, 0)));
        assertTrue(send(Sender.PREPARER, Kind.ACCOUNT, new Command.NewAccount(8, 0)));
        assertTrue(send(Sender.PREPARER, Kind.DEPOSIT, money("funds", 1_000_000)));
        assertTrue(send(Sender.PREPARER, Kind.APPROVAL_RULE, rule(0)));
        assertTrue(!hasTransferRule || send(Sender.PREPARER, Kind.TRANSFER_RULE, rule(0)));
        assertTrue(featureLevel < 8 || send(Sender.PREPARER, Kind.FENCE, true));
    }

    /** Two other persons undo the last sequence, and approve the keys of the actor and of a colleague. */
    private void reset()
    {
        nowNs += ModelApprovals.DAY_NS;
        send(Sender.PREPARER, Kind.CLAIM, TOKEN_DIGEST);
        send(Sender.PREPARER, Kind.OPEN, "");
        keys.forEach((key) -> send(Sender.PREPARER, Kind.REVOKE_KEY, key.digest));
        keys.clear();
        final Credential actor = owned.get(0);
        for (final String name : Sender.Role.API_KEY == actor.sender.role() ?
            List.of("colleague" + lastId, actor.sender.name()) : List.of("colleague" + lastId))
        {
            assertTrue(put(Sender.PREPARER, ApiKeyAction.CREATE,
                newKey(name, keys.isEmpty() ? ADMIN | CASHIER : actor.permissions)));
            assertTrue(send(Sender.key("director"), Kind.DECIDE,
                new Command.Decision(approvalIds.getLast(), true, true)));
        }
        approvalIds.clear();
        sent.clear();
        breach = null;
    }

    private void act()
    {
        final Credential credential = chance.of(owned);
        final Sender sender =
            Sender.OPERATOR == credential.sender && chance.oneIn(2) ? Sender.CORRECTOR : credential.sender;
        if (core.featureLevel >= 8 && chance.oneIn(30))
        {
            send(Sender.PREPARER, Kind.CLOSE, new Command.NewClosure(ClosureReason.RESTORE, 0));
            assertTrue(send(Sender.PREPARER, Kind.BEGIN_EPOCH, TOKEN_DIGEST));
        }
        if (0 == (credential.permissions & ADMIN) || 0 != (credential.permissions & CASHIER) && chance.oneIn(4))
        {
            send(sender, chance.of(Kind.DEPOSIT, Kind.WITHDRAW, Kind.HOLD, Kind.TRANSFER), anyMoney());
        }
        else
        {
            administer(sender);
        }
    }

    private void administer(final Sender sender)
    {
        switch (chance.below(core.featureLevel >= 8 ? 14 : 10))
        {
            case 0 -> send(sender, Kind.ADJUST, anyMoney());
            case 1 -> send(sender, Kind.APPROVAL_RULE, rule(chance.of(1L, NULL_VALUE)));
            case 2 -> send(sender, Kind.CLOSE, new Command.NewClosure(chance.of(List.of(ClosureReason.values())), 0));
            case 3 -> send(sender, Kind.OPEN, "");
            case 4 -> send(sender, Kind.REVOKE_KEY, chance.of(keys).digest);
            case 5, 6 -> issue(sender);
            case 7, 8, 9 -> send(sender, Kind.DECIDE,
                new Command.Decision(approvalIds.isEmpty() ? 1 : chance.of(approvalIds), !chance.oneIn(5), true));
            case 10 -> send(sender, Kind.TRANSFER_RULE, rule(NULL_VALUE));
            case 11 -> send(sender, Kind.FENCE, false);
            case 12 -> send(sender, Kind.CLAIM, chance.of(0L, 1L));
            default -> send(sender, Kind.UNLOCK_KEYS, "");
        }
    }

    /** A gateway only creates and rotates. */
    private void issue(final Sender sender)
    {
        final boolean isNew = chance.oneIn(2);
        final ApiKeyAction action = Sender.Role.OPERATOR == sender.role() && chance.oneIn(2) ?
            chance.of(ApiKeyAction.RESTORE, isNew ? ApiKeyAction.IMPORT : ApiKeyAction.RESTORE) :
            isNew ? ApiKeyAction.CREATE : ApiKeyAction.ROTATE;
        final ModelKey key = isNew ? newKey("k" + lastId, chance.of(ADMIN, CASHIER, ADMIN | CASHIER)) : chance.of(keys);
        if (put(sender, action, key))
        {
            owned.add(new Credential(Sender.key(key.name), key.permissions));
        }
    }

    private ModelKey newKey(final String name, final int permissions)
    {
        final ModelKey key = new ModelKey(new ModelKey.Digest(++lastId, 1));
        key.name = name;
        key.permissions = permissions;
        key.sealed = "sealed";
        keys.add(key);
        return key;
    }

    private boolean put(final Sender sender, final ApiKeyAction action, final ModelKey key)
    {
        final ModelKey asked = key.copy();
        asked.issuedBy = Sender.Role.API_KEY == sender.role() ? sender.name() : chance.of(keys).name;
        asked.version = ApiKeyAction.RESTORE == action ? nowNs + 1 : key.version;
        final boolean isApplied = send(sender, Kind.PUT_KEY, new Command.KeyChange(action, asked));
        key.version = !isApplied ? key.version : ApiKeyAction.IMPORT == action ? 1 : nowNs;
        return isApplied;
    }

    private static Command.NewRule rule(final long threshold)
    {
        return new Command.NewRule(ASSET, new ModelApprovals.Rule(threshold, threshold, threshold, threshold));
    }

    private MoneyCommand anyMoney()
    {
        return money(keys.get(0).name + "-" + chance.below(4), 1);
    }

    private MoneyCommand money(final String transferId, final long amount)
    {
        final MoneyCommand command = new MoneyCommand();
        command.accountId = 7;
        command.toAccountId = 8;
        command.assetId = ASSET;
        command.amount = amount;
        command.requestTimeNs = nowNs;
        command.transferId.set(transferId);
        command.note.set("note");
        return command;
    }

    private boolean send(final Sender sender, final Kind kind, final Object content)
    {
        final Command command = new Command(++nowNs, kind, content, sender);
        core.machine.advanceTime(nowNs);
        final String answer = command.sendTo(core);
        sent.add(command);
        return answer.contains(" code=NONE duplicate=false ");
    }
}
