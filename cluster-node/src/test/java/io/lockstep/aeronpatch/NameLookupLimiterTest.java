package io.lockstep.aeronpatch;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NameLookupLimiterTest
{
    private static final String NAME = "firm.test";
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final NameLookupLimiter limiter = new NameLookupLimiter(TimeUnit.SECONDS.toNanos(1));
    private final CompletableFuture<Thread> lookupThread = new CompletableFuture<>();
    private final CompletableFuture<InetAddress> answer = new CompletableFuture<>();

    @BeforeEach
    void replaceDns() throws ReflectiveOperationException
    {
        final Function<String, InetAddress> dns = (name) ->
        {
            lookupThread.complete(Thread.currentThread());
            return answer.join();
        };
        Reflection.field(NameLookupLimiter.class, "dns").set(limiter, dns);
    }

    @AfterEach
    void endLookups()
    {
        answer.complete(null);
    }

    @Test
    void shouldKeepALateNameUnknownUntilTheElectionCloses() throws InterruptedException
    {
        limiter.isElectionOpen(true);
        assertNull(limiter.resolve(NAME));
        answer.complete(ADDRESS);
        lookupThread.join().join();

        limiter.isElectionOpen(true);
        assertNull(limiter.resolve(NAME));

        limiter.isElectionOpen(false);
        assertEquals(ADDRESS, limiter.resolve(NAME));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.256", "1.2.3.4.5"})
    void shouldLimitANameThatOnlyResemblesAnAddress(final String name)
    {
        limiter.isElectionOpen(true);

        assertNull(limiter.resolve(name));
    }
}
