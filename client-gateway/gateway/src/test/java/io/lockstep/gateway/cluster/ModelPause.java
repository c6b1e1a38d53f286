package io.lockstep.gateway.cluster;

import io.lockstep.gateway.GatewayServer;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.KeyPrefetcher;
import io.lockstep.gateway.follow.ModelUpdater;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Proxy;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.fail;

/** Keeps the events from a running gateway's read model, as if it were minutes behind. All else goes on. */
public final class ModelPause implements AutoCloseable
{
    private volatile boolean isOver;
    private volatile boolean hidesOrders;

    public ModelPause(final GatewayServer server)
    {
        final ClusterAgent agent = (ClusterAgent)field(field(server, "replays"), "port");
        agent.peek(Caller.ANONYMOUS, (model) -> intercept(agent.feed()), () -> fail("shed"), Runnable::run).join();
    }

    private static Object field(final Object owner, final String name)
    {
        return assertDoesNotThrow(
            () -> ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner).get());
    }

    private Object intercept(final ModelUpdater updater)
    {
        final Object feed = field(updater, "feed");
        updater.attach((EventFeed)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{EventFeed.class},
            (proxy, method, args) -> switch (method.getName())
            {
                case "poll" -> isOver ? method.invoke(feed, args) : 0;
                case "openTail" ->
                    hidesOrders && !(args[1] instanceof KeyPrefetcher) ? null : method.invoke(feed, args);
                default -> method.invoke(feed, args);
            }));
        return feed;
    }

    /** Sets whether only the API keys can be read ahead of the model. */
    public void hideOrders(final boolean areHidden)
    {
        hidesOrders = areHidden;
    }

    @Override
    public void close()
    {
        isOver = true;
    }
}
