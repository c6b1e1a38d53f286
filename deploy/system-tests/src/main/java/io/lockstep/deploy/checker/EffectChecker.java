package io.lockstep.deploy.checker;

import io.lockstep.deploy.demo.SmokeScenario;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.OrderStatus;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks responses against effects. A rejected request must have no effect, a successful request exactly the effect
 * that its response describes, and a request with an unknown outcome at most one effect.
 */
final class EffectChecker
{
    /** All claims ({@link ClaimedResult}) and all recorded effects for one action. Equal actions share a dossier. */
    private record Dossier(Action action, List<ClaimedResult> claims, List<Effect> effects)
    {
    }

    private final EventLedger ledger;
    private final Consumer<Violation> findings;
    private final Map<Action, Dossier> dossiers = new LinkedHashMap<>();
    private final AcknowledgementTracker byAnyProtocol = new AcknowledgementTracker();
    private final List<AcknowledgementTracker> byGateway =
        List.of(new AcknowledgementTracker(), new AcknowledgementTracker());
    /** The gateway responses that named an order, by its id. */
    private final Map<Long, List<Attempt>> byOrder = new HashMap<>();

    EffectChecker(final Collection<Attempt> attempts, final EventLedger ledger, final Consumer<Violation> findings)
    {
        this.ledger = ledger;
        this.findings = findings;
        // Ignore the smoke test's accounts. A fault that simulates an operator may run the smoke test, which checks its
        // own trade.
        ledger.effects().stream().filter((effect) -> !SmokeScenario.uses(effect.action().accountId()))
            .forEach((effect) -> dossier(effect.action()).effects().add(effect));
        for (final Attempt attempt : attempts)
        {
            final Request request = attempt.request();
            for (int i = 0; !request.kind().isRead() && i < request.actions().size(); i++)
            {
                add(dossier(request.actions().get(i)), new ClaimedResult(attempt, attempt.verdicts().get(i)));
            }
        }
        for (final Dossier dossier : dossiers.values())
        {
            final long firstNs = dossier.claims().stream().mapToLong((claim) -> claim.attempt.sentNs()).min().orElse(0);
            dossier.claims().forEach((claim) -> claim.firstAskedNs = firstNs);
        }
    }

    private Dossier dossier(final Action action)
    {
        return dossiers.computeIfAbsent(action, (key) -> new Dossier(key, new ArrayList<>(1), new ArrayList<>(1)));
    }

    private void add(final Dossier dossier, final ClaimedResult claim)
    {
        dossier.claims().add(claim);
        if (claim.verdict.isSuccess() && !isEmptyMassCancel(dossier, claim.verdict))
        {
            claim.effect = dossier.effects().stream().filter((effect) -> names(claim.verdict, effect))
                .findFirst().orElse(null);
        }
        if (null != claim.effect)
        {
            byAnyProtocol.add(claim.attempt.answeredNs(), claim.effect.command().firstSeq);
            if (claim.request().protocol().isGateway())
            {
                byGateway.get(claim.attempt.gateway() - 1)
                    .add(claim.attempt.answeredNs(), claim.effect.command().firstSeq);
                claim.verdict.orders().forEach((order) ->
                    byOrder.computeIfAbsent(order.orderId(), (id) -> new ArrayList<>(1)).add(claim.attempt));
            }
        }
    }

    private static boolean isEmptyMassCancel(final Dossier dossier, final ActionResult verdict)
    {
        return dossier.action() instanceof Action.CancelAll && 0 == verdict.affected();
    }

    /**
     * Over SBE, a cancel of a cancelled order is reported as a duplicate, even if another command cancelled the order.
     */
    private boolean findsOrderCancelled(final Dossier dossier, final ClaimedResult claim)
    {
        final RecordedOrder order = ledger.order(claim.verdict.orderId());
        return dossier.action() instanceof Action.Cancel && !claim.request().protocol().isGateway() &&
            claim.verdict.isDuplicate() && null != order && OrderStatus.CANCELED == order.facts().status() &&
            order.closedSeq() <= claim.verdict.eventSeq() &&
            order.heldSince(order.closedSeq(), claim.verdict.orders().get(0));
    }

    private static boolean names(final ActionResult verdict, final Effect effect)
    {
        if (0 != verdict.orderId())
        {
            return effect.concerns(verdict.orderId());
        }
        return effect.action() instanceof Action.Money || isOfCommand(verdict, effect);
    }

    private static boolean isOfCommand(final ActionResult verdict, final Effect effect)
    {
        return effect.command().firstSeq <= verdict.eventSeq() && verdict.eventSeq() <= effect.command().lastSeq;
    }

    /**
     * Returns the latest command that a read must reflect. A read from the cluster reflects every earlier response; a
     * read from the gateway reflects the gateway's own earlier responses.
     */
    long visibleTo(final Attempt attempt)
    {
        return (0 == attempt.gateway() ? byAnyProtocol : byGateway.get(attempt.gateway() - 1)).before(attempt.sentNs());
    }

    /** Whether a gateway did not find an order that, when it was asked, only the other gateway had acknowledged. */
    boolean missesOrderOfOtherGateway(final Attempt read)
    {
        final List<Attempt> earlier = byOrder.getOrDefault(read.request().target().orderId(), List.of()).stream()
            .filter((attempt) -> attempt.answeredNs() < read.sentNs()).toList();
        return 0 != read.gateway() && ActionResult.Outcome.REJECT == read.verdicts().get(0).outcome() &&
            !earlier.isEmpty() && earlier.stream().noneMatch((attempt) -> attempt.gateway() == read.gateway());
    }

    /** Returns the successful claims that are linked to an effect. */
    Stream<ClaimedResult> applied()
    {
        return dossiers.values().stream().flatMap((dossier) -> dossier.claims().stream())
            .filter((claim) -> null != claim.effect);
    }

    void judge()
    {
        for (final Dossier dossier : dossiers.values())
        {
            final Violation.Rule broken = brokenRule(dossier);
            if (null != broken)
            {
                final List<String> evidence = new ArrayList<>();
                dossier.claims().forEach((claim) -> evidence.add(claim.toString()));
                dossier.effects().forEach((effect) -> evidence.add(effect.toString()));
                if (Violation.Rule.WRONG_DESCRIPTION == broken && 1 == dossier.effects().size())
                {
                    dossier.effects().get(0).orders().forEach((order) -> evidence.addAll(order.describe()));
                }
                findings.accept(new Violation(broken, dossier.action().toString(), evidence));
            }
        }
    }

    /** Returns the most serious rule that is violated; null for none. */
    private Violation.Rule brokenRule(final Dossier dossier)
    {
        if (dossier.claims().isEmpty())
        {
            return Violation.Rule.EFFECT_WITHOUT_REQUEST;
        }
        final Collection<List<ClaimedResult>> requests =
            dossier.claims().stream().collect(Collectors.groupingBy((claim) -> claim.request().id())).values();
        final List<List<ClaimedResult>> causes = requests.stream().filter(EffectChecker::mayBeApplied).toList();
        final boolean hasReject = has(dossier.claims(), ActionResult.Outcome.REJECT);
        if (requests.stream().anyMatch((copies) -> namedEffects(copies) > 1) || reusesTakenId(dossier))
        {
            return Violation.Rule.APPLIED_TWICE;
        }
        if (requests.stream().anyMatch(
            (copies) -> has(copies, ActionResult.Outcome.REJECT) && has(copies, ActionResult.Outcome.SUCCESS)))
        {
            return Violation.Rule.COPIES_DISAGREE;
        }
        final long undecided = causes.stream().filter((copies) -> !has(copies, ActionResult.Outcome.SUCCESS)).count();
        if (dossier.claims().stream().anyMatch((claim) -> claim.verdict.isSuccess() && null == claim.effect &&
            !isEmptyMassCancel(dossier, claim.verdict) && !findsOrderCancelled(dossier, claim)))
        {
            return Violation.Rule.SUCCESS_WITHOUT_EFFECT;
        }
        if (dossier.effects().size() - namedEffects(dossier.claims()) > undecided)
        {
            return hasReject || causes.isEmpty() ? Violation.Rule.REJECT_HAD_EFFECT : Violation.Rule.APPLIED_TWICE;
        }
        for (final Effect effect : dossier.effects())
        {
            // If every request that may have been applied was sent after the effect occurred, then a rejected request
            // caused the effect. A later retry that is reported as a duplicate must not hide this.
            if (causes.stream().flatMap(List::stream)
                .allMatch((claim) -> byAnyProtocol.before(claim.attempt.sentNs()) >= effect.command().firstSeq))
            {
                return Violation.Rule.REJECT_HAD_EFFECT;
            }
        }
        return brokenDescription(dossier);
    }

    private Violation.Rule brokenDescription(final Dossier dossier)
    {
        final Map<RecordedCommand, List<ClaimedResult>> successes =
            dossier.claims().stream().filter((claim) -> null != claim.effect)
            .collect(Collectors.groupingBy((claim) -> claim.effect.command()));
        for (final List<ClaimedResult> claims : successes.values())
        {
            // Under Binance's client order id rule, a new request is never deduplicated against an earlier request's
            // order.
            if (isPlacement(dossier.action()) &&
                claims.stream().map(ClaimedResult::request).filter(Request::hasBinanceRule)
                .map(Request::id).distinct().count() > 1)
            {
                return Violation.Rule.SUCCESS_WITHOUT_EFFECT;
            }
            if (claims.stream().filter((claim) -> !claim.verdict.isDuplicate()).count() > 1)
            {
                return Violation.Rule.REPEAT_NOT_MARKED;
            }
            if (!claims.stream().allMatch(this::describesItsEffect))
            {
                return Violation.Rule.WRONG_DESCRIPTION;
            }
        }
        return null;
    }

    private static boolean has(final List<ClaimedResult> claims, final ActionResult.Outcome outcome)
    {
        return claims.stream().anyMatch((claim) -> outcome == claim.verdict.outcome());
    }

    private static boolean mayBeApplied(final List<ClaimedResult> copies)
    {
        return !has(copies, ActionResult.Outcome.REJECT) &&
            (has(copies, ActionResult.Outcome.SUCCESS) || has(copies, ActionResult.Outcome.UNKNOWN));
    }

    private static long namedEffects(final List<ClaimedResult> claims)
    {
        return claims.stream().filter((claim) -> null != claim.effect).map((claim) -> claim.effect.command())
            .distinct().count();
    }

    private static boolean isPlacement(final Action action)
    {
        return action instanceof Action.Place || action instanceof Action.PlaceList;
    }

    /** Returns true if a retry was applied although the first request's id was still in use. */
    private static boolean reusesTakenId(final Dossier dossier)
    {
        final List<Effect> effects = dossier.effects();
        if (dossier.action() instanceof Action.Money)
        {
            return effects.size() > 1;
        }
        final boolean hasBinanceRule = dossier.claims().stream().anyMatch((claim) -> claim.request().hasBinanceRule());
        for (int i = 1; isPlacement(dossier.action()) && i < effects.size(); i++)
        {
            final List<RecordedOrder> earlier = effects.get(i - 1).orders();
            final long seq = effects.get(i).command().lastSeq;
            final boolean isFree =
                earlier.stream().anyMatch((order) -> order.firstId.isEmpty() || order.idFreedSeq <= seq) ||
                hasBinanceRule && earlier.stream().allMatch((order) -> order.closedSeq() <= seq);
            if (!isFree)
            {
                return true;
            }
        }
        return false;
    }

    private boolean describesItsEffect(final ClaimedResult claim)
    {
        final ActionResult verdict = claim.verdict;
        final Effect effect = claim.effect;
        final long targetId = claim.request().target().orderId();
        if (0 != verdict.timeMs() && verdict.timeMs() != effect.command().timeMs ||
            0 != verdict.eventSeq() && !verdict.isDuplicate() && !isOfCommand(verdict, effect) ||
            0 != targetId && !isPlacement(effect.action()) && !effect.concerns(targetId) ||
            effect.action() instanceof Action.CancelAll && verdict.affected() != effect.orders().size())
        {
            return false;
        }
        if (effect.action() instanceof Action.Money money)
        {
            return describesMoney(claim, money);
        }
        for (final OrderSnapshot received : verdict.orders())
        {
            final RecordedOrder order = ledger.order(received.orderId());
            // FIX answers with the report of one event, and the other protocols with the result of a whole command.
            if (null == order || !(Protocol.FIX == claim.request().protocol() ?
                order.heldAt(verdict.eventSeq(), received) : order.heldSince(effect.command().firstSeq, received)))
            {
                return false;
            }
        }
        return null == verdict.fills() || listsItsFills(verdict);
    }

    private boolean listsItsFills(final ActionResult verdict)
    {
        final OrderSnapshot received = verdict.orders().get(0);
        final List<Fill> fills = ledger.order(received.orderId()).fills();
        return verdict.fills().stream().mapToLong(Fill::quantity).sum() == received.filled() &&
            verdict.fills().equals(fills.subList(0, Math.min(fills.size(), verdict.fills().size())));
    }

    private boolean describesMoney(final ClaimedResult claim, final Action.Money money)
    {
        final Timeline<Balance> balances = ledger.balances(money.accountId(), money.assetId());
        if (!claim.verdict.balances().stream()
            .allMatch((received) -> balances.heldSince(claim.effect.command().firstSeq, received::equals)))
        {
            return false;
        }
        if (RequestKind.HOLD != claim.request().kind() || !claim.request().protocol().isGateway())
        {
            return true;
        }
        // The withdrawal status must be current: a cashier who sees a released withdrawal as held would pay out
        // unreserved funds.
        final long settledSeq = completedSeq(money, BalanceReason.WITHDRAWAL_SETTLE);
        final long releasedSeq = completedSeq(money, BalanceReason.WITHDRAWAL_RELEASE);
        return switch (claim.verdict.detail())
        {
            case "SETTLED" -> RecordedOrder.NEVER != settledSeq;
            case "RELEASED" -> RecordedOrder.NEVER != releasedSeq;
            default -> Math.min(settledSeq, releasedSeq) > visibleTo(claim.attempt);
        };
    }

    private long completedSeq(final Action.Money hold, final BalanceReason reason)
    {
        final Dossier completion = dossiers.get(
            new Action.Money(hold.accountId(), reason, hold.assetId(), hold.amount(), hold.transferId(), 0));
        return null == completion || completion.effects().isEmpty() ?
            RecordedOrder.NEVER : completion.effects().get(0).command().firstSeq;
    }
}
