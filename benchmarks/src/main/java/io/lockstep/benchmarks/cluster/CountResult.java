package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.compare.RoundValues;
import io.lockstep.benchmarks.replay.EngineRequestLoop;
import io.lockstep.benchmarks.replay.RunTimer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The rounds of one {@link CountCase}. */
final class CountResult
{
    private final List<Map<String, String>> rounds = new ArrayList<>();
    private List<String> methods = List.of();

    /** Adds the output of a {@link CountWorker}. */
    CountResult add(final List<String> output)
    {
        // Libraries may print before the ready line.
        final int first = output.indexOf(EngineRequestLoop.READY) + 1;
        rounds.add(RunTimer.parse(output.get(first)));
        methods = output.subList(first + 1, output.size());
        return this;
    }

    RoundValues values(final CountFigure figure)
    {
        return new RoundValues(
            rounds.stream().mapToDouble((round) -> Double.parseDouble(round.get(figure.key()))).toArray());
    }

    /** The last round's instructions by method. */
    List<String> methods()
    {
        return methods;
    }
}
