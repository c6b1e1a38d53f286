package io.lockstep.settings;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server's network address.
 *
 * @param host name or IP address.
 * @param port from 1 to 65535.
 */
public record Endpoint(String host, int port)
{
    private static final int MAX_PORT = 65_535;
    private static final Pattern FORMAT = Pattern.compile("([^,=\\s\"'#]+):([0-9]{1,5})");

    /** Parses {@code host:port}. Returns null for invalid text. */
    private static Endpoint parse(final String text)
    {
        final Matcher matcher = FORMAT.matcher(text.strip());
        if (matcher.matches())
        {
            final int port = Integer.parseInt(matcher.group(2));
            return port > 0 && port <= MAX_PORT ? new Endpoint(matcher.group(1), port) : null;
        }
        return null;
    }

    /** Parses a comma-separated list of endpoints. Returns null for invalid text. */
    static List<Endpoint> parseList(final String text)
    {
        final List<Endpoint> endpoints = new ArrayList<>();
        for (final String part : text.split(","))
        {
            final Endpoint endpoint = parse(part);
            if (null == endpoint)
            {
                return null;
            }
            endpoints.add(endpoint);
        }
        return endpoints.isEmpty() ? null : List.copyOf(endpoints);
    }

    /** Returns the endpoints of a valid list of {@code id=host:port}, in the order of ids. */
    public static List<Endpoint> ofMembers(final String members)
    {
        return Arrays.stream(members.split(",")).map((member) -> member.split("=", 2))
            .sorted(Comparator.comparingInt((member) -> Integer.parseInt(member[0].strip())))
            .map((member) -> parse(member[1])).toList();
    }

    /** Normalises a comma-separated list of {@code id=host:port}. Returns null for invalid text. */
    static String parseMembers(final String text)
    {
        final List<String> members = new ArrayList<>();
        for (final String part : text.split(","))
        {
            final int equals = part.indexOf('=');
            final String id = part.substring(0, Math.max(0, equals)).strip();
            final Endpoint endpoint = parse(part.substring(equals + 1));
            if (null == endpoint || !id.matches("[0-9]{1,3}"))
            {
                return null;
            }
            members.add(id + "=" + endpoint);
        }
        return members.isEmpty() ? null : String.join(",", members);
    }

    /**
     * Resolves the host now and returns all its addresses. An unknown host gives one unresolved address, so that a
     * later error can name it.
     */
    public List<InetSocketAddress> resolve()
    {
        try
        {
            return Arrays.stream(InetAddress.getAllByName(host))
                .map((address) -> new InetSocketAddress(address, port)).toList();
        }
        catch (final UnknownHostException ex)
        {
            return List.of(InetSocketAddress.createUnresolved(host, port));
        }
    }

    @Override
    public String toString()
    {
        return host + ":" + port;
    }
}
