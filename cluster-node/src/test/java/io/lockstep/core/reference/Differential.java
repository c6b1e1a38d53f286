package io.lockstep.core.reference;

import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.StateAudit;
import io.lockstep.core.property.StateCopy;
import io.lockstep.core.types.RejectCode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Applies the same commands to the core and the reference model, and compares every output line. */
final class Differential
{
    /** So many comparisons of whole states the core goes on from a copy. */
    private static final int RESTORE_EVERY = 8;

    private final FullEventText coreEvents = new FullEventText();
    private ExchangeStateMachine core = new ExchangeStateMachine(coreEvents);
    private CoreTarget coreTarget;
    private final ReferenceExchange reference;
    private final Coverage coverage;
    private final int auditEvery;
    private final int wholeEvery;
    private long commands;
    private long audits;

    /**
     * @param coverage   to count in.
     * @param auditEvery so many commands the core's state is compared too.
     * @param wholeEvery of so many of these, one looks also at what is only remembered, which is most of the state.
     */
    Differential(final Coverage coverage, final int auditEvery, final int wholeEvery, final int featureLevel)
    {
        coreTarget = new CoreTarget(core, featureLevel);
        reference = new ReferenceExchange(featureLevel);
        this.coverage = coverage;
        this.auditEvery = auditEvery;
        this.wholeEvery = wholeEvery;
    }

    ReferenceExchange reference()
    {
        return reference;
    }

    ExchangeStateMachine core()
    {
        return core;
    }

    /** Applies a command to both, and throws on a mismatch. Returns true if it was applied, false if rejected. */
    boolean apply(final Command command)
    {
        commands++;
        reference.advanceTime(command.timestampNs());
        final Answer answer = command.sendTo(reference);
        final List<String> expected = new ArrayList<>(reference.takeEvents());
        coverage.count(command, answer, expected);
        expected.add(answer.text());
        final List<String> actual = new ArrayList<>();
        try
        {
            core.advanceTime(command.timestampNs());
            final String outcome = command.sendTo(coreTarget);
            actual.addAll(coreEvents.take());
            actual.add(outcome);
        }
        catch (final Throwable thrown)
        {
            throw new Mismatch("the core threw " + thrown, expected, coreEvents.take(), thrown);
        }
        if (!expected.equals(actual))
        {
            throw new Mismatch("events or answer differ", expected, actual, null);
        }
        final String broken = ModelAudit.check(reference);
        if (null != broken)
        {
            throw new Mismatch("the reference is inconsistent: " + broken, expected, actual, null);
        }
        if (Command.Kind.RESTART == command.kind())
        {
            restore(SnapshotCopy::of);
            audit(true);
        }
        if (0 == commands % auditEvery)
        {
            audits++;
            audit(0 == audits % wholeEvery);
            if (0 == audits % (RESTORE_EVERY * (long)wholeEvery))
            {
                restore(StateCopy::of);
            }
        }
        return RejectCode.NONE == answer.code();
    }

    /** The core is gone; what a snapshot of it would hold goes on in its place. */
    private void restore(final BiFunction<ExchangeStateMachine, ExchangeEvents, ExchangeStateMachine> copier)
    {
        try
        {
            core = copier.apply(core, coreEvents);
            coreTarget = new CoreTarget(core, reference.limits.featureLevel);
        }
        catch (final RuntimeException thrown)
        {
            throw new Mismatch("a copy cannot be restored: " + thrown, List.of(), List.of(), thrown);
        }
    }

    /** Compare the whole state. */
    void audit()
    {
        audit(true);
    }

    /** Compare states, and audit the core's, with the lists and totals that it keeps beside it. */
    private void audit(final boolean isWhole)
    {
        final List<String> expected = StateText.of(reference, isWhole);
        final List<String> actual = StateText.of(core, isWhole);
        if (!expected.equals(actual))
        {
            throw new Mismatch("states differ", expected, actual, null);
        }
        try
        {
            StateAudit.check(core);
        }
        catch (final AssertionError broken)
        {
            throw new Mismatch("states are unsound: " + broken.getMessage(), expected, actual, broken);
        }
    }
}
