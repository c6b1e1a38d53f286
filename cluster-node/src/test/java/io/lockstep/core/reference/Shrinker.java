package io.lockstep.core.reference;

import java.util.ArrayList;
import java.util.List;

/** Minimises a failing list of commands by removing ever smaller parts while the same mismatch remains. */
final class Shrinker
{
    private final int auditEvery;
    private final int featureLevel;
    private final long deadlineNs;
    private List<Command> commands;
    private Mismatch mismatch;

    /**
     * @param commands   on which the two differ.
     * @param mismatch   how.
     * @param auditEvery so many commands whole states are compared.
     * @param limitNs    time to take at most.
     */
    Shrinker(
        final List<Command> commands,
        final Mismatch mismatch,
        final int auditEvery,
        final long limitNs,
        final int featureLevel)
    {
        this.featureLevel = featureLevel;
        this.auditEvery = auditEvery;
        this.deadlineNs = System.nanoTime() + limitNs;
        this.commands = commands;
        this.mismatch = mismatch;
        int part = Math.max(1, this.commands.size() / 2);
        boolean isShorter = true;
        while (part > 1 || isShorter)
        {
            final int before = this.commands.size();
            leaveOut(part);
            isShorter = this.commands.size() < before;
            part = Math.max(1, part / 2);
        }
    }

    /** As few commands as were found to differ. */
    List<Command> commands()
    {
        return commands;
    }

    /** How they differ on those. */
    Mismatch mismatch()
    {
        return mismatch;
    }

    /** From the end, where what matters is. */
    private void leaveOut(final int part)
    {
        for (int to = commands.size(); to > 0; to -= part)
        {
            final int from = Math.max(0, to - part);
            if (to <= commands.size() && System.nanoTime() < deadlineNs)
            {
                final List<Command> fewer = new ArrayList<>(commands.subList(0, from));
                fewer.addAll(commands.subList(to, commands.size()));
                keepIfDiffers(fewer);
            }
        }
    }

    private void keepIfDiffers(final List<Command> candidates)
    {
        final Differential differential = new Differential(new Coverage(), auditEvery, 1, featureLevel);
        for (int i = 0; i < candidates.size(); i++)
        {
            try
            {
                differential.apply(candidates.get(i));
            }
            catch (final Mismatch differs)
            {
                if (isSame(differs, candidates.get(i)))
                {
                    mismatch = differs;
                    commands = List.copyOf(candidates.subList(0, i + 1));
                }
                return;
            }
        }
    }

    /** A difference of another sort may have another cause. */
    private boolean isSame(final Mismatch differs, final Command command)
    {
        return differs.sort().equals(mismatch.sort()) && command.kind() == commands.getLast().kind();
    }
}
