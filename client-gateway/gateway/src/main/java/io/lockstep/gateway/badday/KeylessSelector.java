package io.lockstep.gateway.badday;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.AddressAllowList;
import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Attributes requests and streams without an API key to the bot, by their source address. Unless the tester names the
 * addresses, they are those that the bot's key has used and no other key has. Not thread-safe.
 */
final class KeylessSelector
{
    private static final String AUTO = "auto";
    private static final String NONE = "none";
    private static final int MAX_OWN_ADDRESSES = 16;
    private static final int MAX_OTHER_ADDRESSES = 4_096;

    private final String choice;
    /** Null unless the tester has named addresses. */
    private final AddressAllowList named;
    private final Set<InetAddress> own = new LinkedHashSet<>();
    private final Set<InetAddress> ofOthers = new HashSet<>();

    /** @param text {@code auto}, {@code none} or a list of addresses and networks; null is {@code auto}. */
    KeylessSelector(final String text)
    {
        choice = null == text ? AUTO : text;
        final boolean isWord = AUTO.equals(choice) || NONE.equals(choice);
        named = isWord ? null : AddressAllowList.of(List.of(choice.split(",", -1)));
        if (!isWord && null == named)
        {
            throw ApiErrors.invalid(
                "keyless", "must be auto, none, or " + AddressAllowList.RULE + ", not \"" + choice + '"');
        }
    }

    void onOwnKey(final InetAddress address)
    {
        if (null != address && own.size() < MAX_OWN_ADDRESSES)
        {
            own.add(canonical(address));
        }
    }

    void onOtherKey(final InetAddress address)
    {
        if (ofOthers.size() < MAX_OTHER_ADDRESSES || own.contains(canonical(address)))
        {
            ofOthers.add(canonical(address));
        }
    }

    boolean selects(final InetAddress address)
    {
        final InetAddress client = canonical(address);
        return null != named ? named.permits(address) || named.permits(client) :
            AUTO.equals(choice) && own.contains(client) && !ofOthers.contains(client);
    }

    /** The libraries of one bot may resolve localhost differently, so ::1 counts as 127.0.0.1. */
    private static InetAddress canonical(final InetAddress address)
    {
        return NetUtil.LOCALHOST6.equals(address) ? NetUtil.LOCALHOST4 : address;
    }

    /** The addresses that are selected now, in words. */
    String describe()
    {
        if (!AUTO.equals(choice))
        {
            return choice;
        }
        return own.isEmpty() ? "the addresses that the key uses, and no other key" : own.stream()
            .map((address) -> selects(address) ? address.getHostAddress() :
                "not " + address.getHostAddress() + ", since another key used it too")
            .collect(Collectors.joining("; "));
    }
}
