package io.lockstep.aeronpatch;

import io.aeron.driver.DefaultNameResolver;
import io.lockstep.util.Threads;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Looks up each host name on a thread of its own, so that a slow name delays no other. Thread-safe. */
final class AsyncNameResolver
{
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern IP_ADDRESS = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "|.*:.*");
    private static final Executor THREADS =
        Executors.newCachedThreadPool((task) -> Threads.daemon("name-lookup", task));

    /** Returns null for an unknown name. */
    private final Function<String, InetAddress> dns;

    AsyncNameResolver()
    {
        this((name) -> DefaultNameResolver.INSTANCE.resolve(name, "", false));
    }

    AsyncNameResolver(final Function<String, InetAddress> dns)
    {
        this.dns = dns;
    }

    static boolean isIpAddress(final String host)
    {
        return IP_ADDRESS.matcher(host).matches();
    }

    /** The result is null for an unknown name. The caller limits the number of lookups in progress. */
    CompletableFuture<InetAddress> resolveAsync(final String name)
    {
        // A failed lookup must still release the request that waits for it. Aeron then reports the name as unresolved.
        // Unlike supplyAsync, this also reports through the future that no thread could be started.
        return CompletableFuture.completedFuture(name).thenApplyAsync(this::resolve, THREADS)
            .exceptionally((ex) -> null);
    }

    /** Blocks, unless the host is an IP address. Returns null for an unknown name. */
    InetAddress resolve(final String host)
    {
        return dns.apply(host);
    }
}
