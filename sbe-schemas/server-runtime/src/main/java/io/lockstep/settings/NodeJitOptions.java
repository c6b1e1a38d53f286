package io.lockstep.settings;

import java.util.List;
import java.util.stream.Stream;

/**
 * The JVM options that divide the core and its event encoder into C2's compilation units.
 * <p>
 * Left alone, C2 inlines each of these methods unless it happens to have compiled that method first. The caller then
 * exceeds the inlining limit, and everything after that point becomes a call, even a getter.
 */
public final class NodeJitOptions
{
    /** The methods that are never inlined, as {@code class::method}. */
    public static final List<String> METHODS = List.of(
        "io.lockstep.core.MatchingEngine::execute",
        "io.lockstep.core.MatchingEngine::rest",
        "io.lockstep.core.MatchingEngine::end",
        "io.lockstep.core.MatchingEngine::remember",
        "io.lockstep.core.order.ClosedOrders::doBatchWork",
        "io.lockstep.core.order.ClosedOrders::listLatest",
        "io.lockstep.core.order.TradedIdLog::listLatest",
        "io.lockstep.service.events.EventEncoder::onOrderAccepted",
        "io.lockstep.service.events.EventEncoder::onTrade",
        "io.lockstep.service.events.EventPublisher::finishPrevious",
        "io.lockstep.service.events.EventBatch::offer");

    /** A benchmark reads this field of another checkout by its name. */
    public static final List<String> OPTIONS =
        Stream.concat(Stream.of("quiet"), METHODS.stream().map((method) -> "dontinline," + method))
        .map((command) -> "-XX:CompileCommand=" + command).toList();

    private NodeJitOptions()
    {
    }
}
