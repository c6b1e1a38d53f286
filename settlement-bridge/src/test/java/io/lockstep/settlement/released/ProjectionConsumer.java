package io.lockstep.settlement.released;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.AuditChanges;
import io.lockstep.projection.AuditEvent;
import io.lockstep.projection.feed.FeedTranslator;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

/**
 * Runs the order projection, the feed and the audit trail, which gateway and bridge are built on. It is loaded with the
 * jars of a release. Returns the audited changes, and the size of the books after each command.
 */
public final class ProjectionConsumer implements Function<List<byte[]>, List<Object>>
{
    private static final Set<Object> RELEASED_KINDS =
        Set.of("ADJUSTMENT", "WITHDRAWAL", "WITHDRAWAL_HOLD", "RULE", "KEY");

    @Override
    public List<Object> apply(final List<byte[]> events)
    {
        final List<Object> results = new ArrayList<>();
        final EventView view = new EventView();
        final FeedTranslator feed = new FeedTranslator((buffer, offset, length) ->
        {
        });
        for (final byte[] event : events)
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(event);
            feed.onEvent(view.wrap(buffer, 0));
            if (AuditEvent.isAudited(view))
            {
                assertArrayEquals(event, AuditEvent.copyOf(view, buffer, 0).bytes());
                final Map<String, Object> change = new HashMap<>(
                    Objects.requireNonNullElse(AuditChanges.describe(view, feed.referenceData()), Map.of()));
                // That release does not see the appended price of an operator.
                change.remove("referencePrice");
                if (!RELEASED_KINDS.contains(change.getOrDefault("kind", "KEY")))
                {
                    change.keySet().retainAll(Set.of("approvalId", "status", "requestedBy"));
                }
                results.add(change);
            }
            if (feed.isBetweenCommands())
            {
                results.add(List.of(feed.sequence(), feed.orderCount()));
            }
        }
        return results;
    }
}
