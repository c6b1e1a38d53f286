package io.lockstep.net;

import io.aeron.driver.DefaultNameResolver;
import io.lockstep.util.Threads;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Looks up each host name on a thread of its own, so that a slow name delays no other. Thread-safe. */
public final class AsyncNameResolver
{
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    /** A colon alone does not make an IPv6 address: the JDK asks DNS for {@code x:y}. */
    private static final Pattern IP_ADDRESS =
        Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "|\\[?\\p{XDigit}*:.*");
    private static final Executor THREADS =
        Executors.newCachedThreadPool((task) -> Threads.daemon("name-lookup", task));

    /** Returns null for an unknown name. */
    private final Function<String, InetAddress> dns;

    public AsyncNameResolver()
    {
        this((name) -> DefaultNameResolver.INSTANCE.resolve(name, "", false));
    }

    public AsyncNameResolver(final Function<String, InetAddress> dns)
    {
        this.dns = dns;
    }

    public static boolean isIpAddress(final String host)
    {
        return IP_ADDRESS.matcher(host).matches();
    }

    /** An IPv6 address needs brackets in a channel URI. */
    public static String toUriHost(final InetAddress address)
    {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }

    /** The result is null for an unknown name. The caller limits the number of lookups in progress. */
    public CompletableFuture<InetAddress> resolveAsync(final String name)
    {
        // A failed lookup must still release the request that waits for it. Aeron then reports the name as unresolved.
        // Unlike supplyAsync, this also reports through the future that no thread could be started.
        return CompletableFuture.completedFuture(name).thenApplyAsync(this::resolve, THREADS)
            .exceptionally((ex) -> null);
    }

    /** Blocks, unless the host is an IP address. Returns null for an unknown name. */
    public InetAddress resolve(final String host)
    {
        return dns.apply(host);
    }
}
