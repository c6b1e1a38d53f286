package io.lockstep.core.types;

/** Every capacity limit of the core. At a limit a command is rejected with a code, so no structure grows unbounded. */
public final class ExchangeLimits
{
    /** Maximum number of accounts, the revenue account included. */
    public static final int MAX_ACCOUNTS = 4_000_000;
    /** Asset ids run from 1 to this value. */
    public static final int MAX_ASSETS = 4_096;
    /** Instrument ids run from 1 to this value. */
    public static final int MAX_INSTRUMENTS = 4_096;
    /** Maximum number of balances over all accounts. */
    public static final int MAX_BALANCES = 64_000_000;
    /** Maximum number of open orders over all books. */
    public static final int MAX_OPEN_ORDERS = 12_000_000;
    /** Upper bound of an instrument's per-account limit on open orders. */
    public static final int MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT = 10_000_000;
    /** Size of the window of closed orders that are retained for deduplication, shared by all accounts. */
    public static final int MAX_CLOSED_ORDERS = 262_144;
    /**
     * The number of its latest closed orders that each account retains, however many orders of other accounts close. A
     * client that reconnects late can thus still resend its last commands.
     */
    public static final int MIN_CLOSED_ORDERS_PER_ACCOUNT = 8;
    /** How long the id of an evicted order that has traded stays taken: three minutes, above every timeout. */
    public static final long TRADED_ID_MEMORY_NS = 180L * 1_000_000_000L;

    /** With this many such ids, new orders are rejected. It allows 177,000 traded orders a second. */
    public static final int MAX_TRADED_IDS = 32_000_000;

    /** Maximum number of money commands retained for deduplication. */
    public static final int MAX_TRANSFERS = 4_000_000;
    /** Maximum number of withdrawals that are neither settled nor released. */
    public static final int MAX_PENDING_WITHDRAWALS = 1_000_000;
    /** Maximum number of API keys, the revoked ones included. */
    public static final int MAX_API_KEYS = 8_000_000;
    /** How long a listen key lasts after its last renewal: one hour. */
    public static final long LISTEN_KEY_LIFE_NS = 60L * 60 * 1_000_000_000L;
    /** Maximum number of armed dead man's switches over all accounts. */
    public static final int MAX_COUNTDOWNS = 1_000_000;
    /** Longest countdown of a dead man's switch: one day. */
    public static final long MAX_COUNTDOWN_NS = 24L * 60 * 60 * 1_000_000_000L;
    /** Maximum number of maker protections over all accounts and instruments. */
    public static final int MAX_MAKER_PROTECTIONS = 1_000_000;
    /** Longest interval of a maker protection: one day. */
    public static final long MAX_PROTECTION_INTERVAL_NS = 24L * 60 * 60 * 1_000_000_000L;
    /** Smallest distance of a trailing stop, in basis points. */
    public static final int MIN_TRAILING_BPS = 10;
    /** Largest distance of a trailing stop, in basis points. */
    public static final int MAX_TRAILING_BPS = 2_000;
    /** Maximum number of fee rate entries over all fee groups. */
    public static final int MAX_FEE_RATES = 100_000;
    /** How long a money command is retained for deduplication: seven days. */
    public static final long TRANSFER_MEMORY_NS = 7L * 24 * 60 * 60 * 1_000_000_000L;
    /** A request time may be at most this far ahead of cluster time. */
    public static final long MAX_REQUEST_TIME_AHEAD_NS = 60L * 1_000_000_000L;
    /**
     * Maximum age of a money command's request time. It is the retention time minus {@link #MAX_REQUEST_TIME_AHEAD_NS}.
     * Even if the client's clock is ahead, a resend is thus too old to be accepted by the time that its transfer id is
     * evicted.
     */
    public static final long MAX_REQUEST_AGE_NS = TRANSFER_MEMORY_NS - MAX_REQUEST_TIME_AHEAD_NS;
    /**
     * A larger advance of cluster time between two commands is a leap. After a smaller one, requests with the true time
     * still have a day left before they count as stale.
     */
    public static final long LEAP_NS = 6L * 24 * 60 * 60 * 1_000_000_000L;
    /** Highest id. JSON clients read numbers as doubles, which are exact below 2^53. */
    public static final long MAX_ID = (1L << 53) - 1;
    /** Highest floor for order ids and trade ids. It leaves half of the ids. */
    public static final long MAX_ID_FLOOR = 1L << 52;
    /** Maximum number of open approvals. One more evicts the oldest, except for the approvals of API keys. */
    public static final int MAX_APPROVALS = 4_096;
    /** Maximum number of staff keys that wait for approval. */
    public static final int MAX_UNAPPROVED_KEYS = 1_024;
    /** How long a request waits for its second person, and then a permit for its withdrawal: 24 hours. */
    public static final long APPROVAL_TIMEOUT_NS = 24L * 60 * 60 * 1_000_000_000L;
    /** Highest fee or rebate, in parts per million of the received amount. */
    public static final int MAX_FEE_PPM = 500_000;
    /** Maximum decimals of an asset's minor unit, and of prices and quantities. */
    public static final int MAX_SCALE = 18;
    /** Widest price band, in basis points. */
    public static final int MAX_PRICE_BAND_BPS = 10_000;
    /** An iceberg's quantity is at most this many times its display quantity. This bounds the trades that fill it. */
    public static final int MAX_ICEBERG_PARTS = 100;

    /** A pegged order's price is at most this many price levels behind the best. */
    public static final int MAX_PEG_OFFSET = 100;
    /** Maximum number of levels in one replacement of quotes, bids and asks together. Its reply fits one datagram. */
    public static final int MAX_QUOTE_LEVELS = 40;
    /** The account that fees are paid into. It always exists and cannot trade. */
    public static final long REVENUE_ACCOUNT_ID = 1;

    static
    {
        Invariants.require(
            MIN_CLOSED_ORDERS_PER_ACCOUNT > 0 && MIN_CLOSED_ORDERS_PER_ACCOUNT <= MAX_CLOSED_ORDERS,
            "closed order bounds");
        Invariants.require(MAX_CLOSED_ORDERS >= 2, "a batch of closed orders has two halves");
        Invariants.require(MAX_BALANCES >= MAX_ACCOUNTS, "an account must be able to hold a balance");
        Invariants.require(MAX_REQUEST_AGE_NS + MAX_REQUEST_TIME_AHEAD_NS <= TRANSFER_MEMORY_NS,
            "a transfer id is retained until its resends are stale");
        Invariants.require(MAX_FEE_RATES >= MAX_INSTRUMENTS, "a group must be able to have rates everywhere");
        Invariants.require(MAX_FEE_PPM <= Quantities.PPM, "a fee never exceeds the received amount");
    }

    private ExchangeLimits()
    {
    }
}
