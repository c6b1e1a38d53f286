package io.lockstep.service.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

import io.lockstep.sbe.proof.SessionKey;

/**
 * The authenticated identity of a session: an id, its roles and, for traders, its accounts.
 * <p>
 * The log carries it as ASCII text {@code <id>;<ROLE,ROLE>;<account,first-last,…>}, so every node authorises the same
 * commands. A session with proof of sender appends {@code ;<session key in hex>}, so a replay of the log needs no
 * secret. The key is empty if the client declined the proof. From feature level 8 on, {@code ;<secret id>} follows, and
 * for an issued principal {@code ;<time of issue>}. From feature level 9 on, a list of accounts that is too long begins
 * with {@code #}, and has its ids in base 36. Immutable.
 */
public final class Principal
{
    public static final int SECRET_ID_LENGTH = 16;
    private static final long NOT_ISSUED = -1;
    private static final String PACKED_MARK = "#";
    private static final int DECIMAL_RADIX = 10;
    private static final int PACKED_RADIX = 36;
    /** A principal without any rights. */
    public static final Principal NOBODY = new Principal("", 0, new long[0], false, null, "", NOT_ISSUED);

    /**
     * The most accounts that a principal with cancel-on-disconnect may have. Commands of all other sessions wait while
     * its orders are cancelled.
     */
    private static final int MAX_ACCOUNTS_TO_CANCEL = 1_000;
    private static final int ROLES_OF_VENUE =
        Role.GATEWAY.bit | Role.CASHIER.bit | Role.ADMIN.bit | Role.BRIDGE.bit | Role.NODE.bit;

    private final String id;
    private final String keyName;
    private final int roles;
    private final long[] accountRanges;
    private final boolean wasOfferedProof;
    private final SessionKey sessionKey;
    private final String secretId;
    private final long issuedTimeNs;

    private Principal(
        final String id, final int roles, final long[] accountRanges, final boolean wasOfferedProof,
        final SessionKey sessionKey, final String secretId, final long issuedTimeNs)
    {
        this.issuedTimeNs = issuedTimeNs;
        this.secretId = secretId;
        this.wasOfferedProof = wasOfferedProof;
        this.sessionKey = sessionKey;
        this.id = id;
        this.keyName = NOT_ISSUED == issuedTimeNs ? id : "key:" + id;
        this.roles = roles;
        this.accountRanges = accountRanges;
    }

    /**
     * Decodes the output of {@link #encode} from the log. Invalid bytes yield {@link #NOBODY}, because an exception
     * would stop every node.
     */
    public static Principal decode(final byte[] encodedPrincipal)
    {
        if (null == encodedPrincipal)
        {
            return NOBODY;
        }
        final String[] parts = new String(encodedPrincipal, StandardCharsets.US_ASCII).split(";", -1);
        try
        {
            final String secretId =
                (5 == parts.length || 6 == parts.length) && SECRET_ID_LENGTH == parts[4].length() ? parts[4] : "";
            if ((4 == parts.length || !secretId.isEmpty()) &&
                (parts[3].isEmpty() || 2 * SessionKey.LENGTH == parts[3].length()))
            {
                final Principal bare = parts[2].startsWith(PACKED_MARK) ?
                    of(parts[0], parts[1], parts[2].substring(1), PACKED_RADIX) : of(parts[0], parts[1], parts[2]);
                return new Principal(bare.id, bare.roles, bare.accountRanges, true,
                    parts[3].isEmpty() ? null : new SessionKey(HexFormat.of().parseHex(parts[3])), secretId,
                    6 == parts.length ? Long.parseLong(parts[5]) : NOT_ISSUED);
            }
            return 3 == parts.length ? of(parts[0], parts[1], parts[2]) : NOBODY;
        }
        catch (final IllegalArgumentException ex)
        {
            return NOBODY;
        }
    }

    /**
     * @param id 1 to 64 printable ASCII characters, without space, colon or semicolon.
     * @param roles comma-separated {@link Role} names, at least one.
     * @param accounts comma-separated account ids and {@code first-last} ranges for a trader, otherwise empty.
     * @throws IllegalArgumentException if an argument is invalid.
     */
    public static Principal of(final String id, final String roles, final String accounts)
    {
        return of(id, roles, accounts, DECIMAL_RADIX);
    }

    private static Principal of(final String id, final String roles, final String accounts, final int radix)
    {
        if (!id.matches("[!-~&&[^:;]]{1,64}"))
        {
            throw new IllegalArgumentException(
                "principal id must be 1 to 64 printable ASCII characters without space, ':' or ';': " + id);
        }
        int bits = 0;
        for (final String role : roles.split(",", -1))
        {
            bits |= Role.valueOf(role.strip()).bit;
        }
        final List<Long> ranges = new ArrayList<>();
        for (final String range : accounts.isBlank() ? new String[0] : accounts.split(",", -1))
        {
            final String[] ends = range.strip().split("-", -1);
            final long first = Long.parseLong(ends[0], radix);
            final long last = Long.parseLong(ends[ends.length - 1], radix);
            if (ends.length > 2 || first < 1 || last < first)
            {
                throw new IllegalArgumentException("accounts must be ids or first-last, from 1: " + range);
            }
            ranges.add(first);
            ranges.add(last);
        }
        final Principal principal =
            new Principal(id, bits, ranges.stream().mapToLong(Long::longValue).toArray(), false, null, "", NOT_ISSUED);
        if (principal.has(Role.CANCEL_ON_DISCONNECT) &&
            !(principal.has(Role.TRADER) && principal.hasAtMost(MAX_ACCOUNTS_TO_CANCEL)))
        {
            throw new IllegalArgumentException(
                "CANCEL_ON_DISCONNECT requires TRADER and at most " + MAX_ACCOUNTS_TO_CANCEL + " accounts");
        }
        return principal;
    }

    /** The trader that an API key with the permission SBE stands for. Its id is the key's digest. */
    public static Principal issued(final String keyDigest, final long accountId, final long issuedTimeNs)
    {
        return new Principal(
            keyDigest, Role.TRADER.bit, new long[]{accountId, accountId}, false, null, "", issuedTimeNs);
    }

    /** Whether it comes from an API key, and not from the principals file. */
    public boolean isIssued()
    {
        return NOT_ISSUED != issuedTimeNs;
    }

    /** Whether it is a customer, with no role of the venue's own processes or staff. */
    public boolean isOnlyTrader()
    {
        return has(Role.TRADER) && 0 == (roles & ROLES_OF_VENUE);
    }

    long issuedTimeNs()
    {
        return issuedTimeNs;
    }

    /** The same issued principal, with its one role or with none. */
    Principal granted(final boolean isGranted)
    {
        return new Principal(
            id, isGranted ? Role.TRADER.bit : 0, accountRanges, wasOfferedProof, sessionKey, secretId, issuedTimeNs);
    }

    public boolean hasAtMost(final long accounts)
    {
        long left = accounts;
        for (int i = 0; i < accountRanges.length && left >= 0; i += 2)
        {
            // Both ends are positive, so their difference cannot overflow.
            left = accountRanges[i + 1] - accountRanges[i] < left ?
                left - (accountRanges[i + 1] - accountRanges[i] + 1) : -1;
        }
        return left >= 0;
    }

    /** Returns {@code <id>;<ROLE,ROLE>;<accounts>} in ASCII. */
    public byte[] encode()
    {
        return text(DECIMAL_RADIX).getBytes(StandardCharsets.US_ASCII);
    }

    private String text(final int radix)
    {
        final StringBuilder text = new StringBuilder(id).append(';');
        char separator = 0;
        for (final Role role : Role.values())
        {
            if (has(role))
            {
                append(text, separator, role.name());
                separator = ',';
            }
        }
        text.append(';').append(PACKED_RADIX == radix ? PACKED_MARK : "");
        separator = 0;
        for (int i = 0; i < accountRanges.length; i += 2)
        {
            append(text, separator, Long.toString(accountRanges[i], radix));
            if (accountRanges[i] != accountRanges[i + 1])
            {
                append(text, '-', Long.toString(accountRanges[i + 1], radix));
            }
            separator = ',';
        }
        return text.toString();
    }

    /**
     * Returns the encoding for a session that was offered proof of sender. Earlier releases cannot decode it.
     *
     * @param sessionKey empty if the client declined.
     */
    public byte[] encode(final byte[] sessionKey)
    {
        return (text(DECIMAL_RADIX) + ';' + HexFormat.of().formatHex(sessionKey)).getBytes(StandardCharsets.US_ASCII);
    }

    /** As {@link #encode(byte[])}, with the id of the secret that the client has proved. It needs feature level 8. */
    public byte[] encode(final byte[] sessionKey, final String idOfSecret)
    {
        return encode(DECIMAL_RADIX, sessionKey, idOfSecret);
    }

    /** As {@link #encode(byte[], String)}, with shorter account ids. It needs feature level 9. */
    public byte[] encodePacked(final byte[] sessionKey, final String idOfSecret)
    {
        return encode(PACKED_RADIX, sessionKey, idOfSecret);
    }

    private byte[] encode(final int radix, final byte[] sessionKey, final String idOfSecret)
    {
        return (text(radix) + ';' + HexFormat.of().formatHex(sessionKey) + ';' + idOfSecret +
            (isIssued() ? ";" + issuedTimeNs : "")).getBytes(StandardCharsets.US_ASCII);
    }

    /** Empty if the log does not say with which secret the session has logged on. */
    public String secretId()
    {
        return secretId;
    }

    /** Whether this principal has every right and every account of another. */
    public boolean covers(final Principal other)
    {
        boolean isCovered = 0 == (other.roles & ~roles & ~Role.CANCEL_ON_DISCONNECT.bit);
        for (int i = 0; i < other.accountRanges.length && isCovered && other.has(Role.TRADER); i += 2)
        {
            final long first = other.accountRanges[i];
            final long last = other.accountRanges[i + 1];
            isCovered = tradesFor(first);
            // An uncovered account after the first would directly follow the end of one of our ranges, so test only
            // those.
            for (int end = 1; end < accountRanges.length && isCovered; end += 2)
            {
                final long accountId = accountRanges[end];
                isCovered = accountId < first || accountId >= last || tradesFor(accountId + 1);
            }
        }
        return isCovered;
    }

    /** False for a session that began below feature level 7. */
    boolean wasOfferedProof()
    {
        return wasOfferedProof;
    }

    /** Null unless the session has proof of sender. */
    public SessionKey sessionKey()
    {
        return sessionKey;
    }

    private static void append(final StringBuilder text, final char separator, final String value)
    {
        if (0 != separator)
        {
            text.append(separator);
        }
        text.append(value);
    }

    public String id()
    {
        return id;
    }

    /**
     * The name by which staff know the key. An issued principal's name cannot clash with one from the principals file,
     * because the ids there have no colon.
     */
    public String keyName()
    {
        return keyName;
    }

    /** Whether its messages count against a limit. Those of the venue's own processes and of staff do not. */
    public boolean isMetered()
    {
        return !hasAny(ROLES_OF_VENUE) && !id.isEmpty();
    }

    /** Its account if it has exactly one, and otherwise 0. */
    public long soleAccountId()
    {
        return 2 == accountRanges.length && accountRanges[0] == accountRanges[1] ? accountRanges[0] : 0;
    }

    boolean hasAccounts()
    {
        return accountRanges.length > 0;
    }

    /** Returns one of its accounts from this id on that passes a test, or 0. */
    long findAccount(final long fromId, final LongPredicate test)
    {
        for (int i = 0; i < accountRanges.length; i += 2)
        {
            final long first = Math.max(fromId, accountRanges[i]);
            for (long n = 0; n <= accountRanges[i + 1] - first; n++)
            {
                if (test.test(first + n))
                {
                    return first + n;
                }
            }
        }
        return 0;
    }

    /** The principal's highest account id; 0 if it has no accounts. */
    public long highestAccountId()
    {
        long highest = 0;
        for (final long end : accountRanges)
        {
            highest = Math.max(highest, end);
        }
        return highest;
    }

    public boolean has(final Role role)
    {
        return 0 != (roles & role.bit);
    }

    /** Whether the principal has any role in this mask of {@link Role#bit} values. */
    public boolean hasAny(final int roleBits)
    {
        return 0 != (roles & roleBits);
    }

    /** Visits every account id, in the order given to {@link #of}. */
    public void forEachAccount(final LongConsumer target)
    {
        for (int i = 0; i < accountRanges.length; i += 2)
        {
            // Count by distance: a range in an old log may end at Long.MAX_VALUE, where a loop over the ids would
            // overflow and never stop.
            final long distance = accountRanges[i + 1] - accountRanges[i];
            for (long n = 0; n <= distance; n++)
            {
                target.accept(accountRanges[i] + n);
            }
        }
    }

    /** Whether the principal is a trader that owns this account. Any account id may be passed. */
    public boolean tradesFor(final long accountId)
    {
        if (has(Role.TRADER))
        {
            for (int i = 0; i < accountRanges.length; i += 2)
            {
                if (accountId >= accountRanges[i] && accountId <= accountRanges[i + 1])
                {
                    return true;
                }
            }
        }
        return false;
    }
}
