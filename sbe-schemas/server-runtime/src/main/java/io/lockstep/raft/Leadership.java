package io.lockstep.raft;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The current leader, judging by one poll of the nodes. A node's own claim proves nothing: a leader that was deposed,
 * or that a restore left out, keeps its role until the leader timeout. Its term may even be the highest.
 *
 * @param claimants the leader that a majority follows; otherwise all that claim to lead, the latest term first.
 * @param isConfirmed whether a majority follows the only claimant, and that node is ready.
 * @param <T> the answer of one node.
 */
public record Leadership<T>(List<T> claimants, boolean isConfirmed)
{
    /** @param nodeCount the size of the cluster, including the nodes that did not answer. */
    public static <T> Leadership<T> of(final List<T> answers, final Function<T, RaftStatus> raft, final int nodeCount)
    {
        final List<T> claimants = answers.stream().filter((node) -> raft.apply(node).isLeader())
            .sorted(Comparator.comparingLong((node) -> -raft.apply(node).termId())).toList();
        final List<T> followed = claimants.stream().filter((leader) ->
        {
            final long followers = answers.stream().map(raft).filter((it) -> it.follows(raft.apply(leader))).count();
            return 2 * (followers + 1) > nodeCount;
        }).toList();
        return 1 == followed.size() ?
            new Leadership<>(followed, raft.apply(followed.get(0)).isReady()) : new Leadership<>(claimants, false);
    }

    /** @param pages the {@code /status} of every node; an empty one if the node does not answer. */
    public static Leadership<Map<String, Object>> of(final List<Map<String, Object>> pages)
    {
        return of(pages, RaftStatus::of, pages.size());
    }

    /** As {@link #of(List)}, but with the nodes' ids in place of their pages. */
    public static Leadership<Integer> ofIds(final List<Map<String, Object>> pages)
    {
        return of(
            IntStream.range(0, pages.size()).boxed().toList(), (id) -> RaftStatus.of(pages.get(id)), pages.size());
    }

    public Optional<T> confirmed()
    {
        return isConfirmed ? likeliest() : Optional.empty();
    }

    /** The most likely leader, even if it is unconfirmed. Use it only where picking a stale leader does no harm. */
    public Optional<T> likeliest()
    {
        return claimants.stream().findFirst();
    }
}
