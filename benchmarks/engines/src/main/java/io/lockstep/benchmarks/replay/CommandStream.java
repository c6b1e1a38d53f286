package io.lockstep.benchmarks.replay;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A validated file of exchange-core commands in the format "XCMDSTR1": a 256-byte header, then one 64-byte record per
 * symbol and per command, little-endian.
 */
public final class CommandStream
{
    /** The first eight bytes of the file. */
    public static final long MAGIC = 0x31525453444D4358L;

    static final int PLACE = 1;
    static final int CANCEL = 2;
    static final int MOVE = 3;
    static final int REDUCE = 4;
    static final int ADD_USER = 10;
    static final int BALANCE_ADJUSTMENT = 11;
    static final int SUSPEND_USER = 12;
    static final int RESUME_USER = 13;

    static final int GTC = 0;
    static final int IOC = 1;
    static final int FOK_BUDGET = 4;

    /** Length of the file header in bytes. */
    public static final int HEADER_LENGTH = 256;
    /** Length of a symbol or command record in bytes. */
    public static final int RECORD_LENGTH = 64;

    private static final int HIGHEST_PHASE = 2;
    private static final Set<Integer> TYPES =
        Set.of(PLACE, CANCEL, MOVE, REDUCE, ADD_USER, BALANCE_ADJUSTMENT, SUSPEND_USER, RESUME_USER);

    /**
     * A command record.
     *
     * @param side 0 to sell, 1 to buy.
     * @param uid user id.
     * @param orderId id of the order or transfer.
     * @param price in price steps; for a transfer, the amount.
     * @param size in lots.
     * @param reserveBidPrice in price steps.
     */
    public record Command(
        int type,
        int orderType,
        int side,
        int symbolOrCurrency,
        long uid,
        long orderId,
        long price,
        long size,
        long reserveBidPrice)
    {
    }

    /**
     * A symbol record: one currency pair.
     *
     * @param baseScaleK minor base units per lot.
     * @param quoteScaleK minor quote units per lot and price step.
     * @param takerFee minor quote units per lot.
     * @param makerFee minor quote units per lot.
     */
    public record Symbol(
        int symbolId,
        int baseCurrency,
        int quoteCurrency,
        long baseScaleK,
        long quoteScaleK,
        long takerFee,
        long makerFee)
    {
    }

    private final Path file;
    private final ByteBuffer buffer;
    private final int symbolCount;
    private final int setupCount;
    private final int fillCount;
    private final int benchCount;

    /**
     * Validates the little-endian content of a file. The path is for error messages.
     *
     * @throws BadInputException if the content violates the format.
     */
    CommandStream(final Path file, final ByteBuffer buffer)
    {
        this.file = file;
        this.buffer = buffer;
        if (buffer.limit() < HEADER_LENGTH)
        {
            throw badHeader("length", "the header has " + HEADER_LENGTH + " bytes", buffer.limit());
        }
        requireHeader("version", 8, 1);
        requireHeader("header length", 12, HEADER_LENGTH);
        requireHeader("record length", 16, RECORD_LENGTH);
        symbolCount = count("number of symbols", buffer.getInt(20));
        setupCount = count("number of setup records", buffer.getLong(24));
        fillCount = count("number of fill records", buffer.getLong(32));
        benchCount = count("number of benchmark records", buffer.getLong(40));
        final long expectedLength =
            HEADER_LENGTH + (long)RECORD_LENGTH * ((long)symbolCount + setupCount + fillCount + benchCount);
        if (buffer.limit() != expectedLength)
        {
            throw BadInputException.of(file, "whole file", "length",
                "the counts in the header make it " + expectedLength + " bytes", buffer.limit());
        }
        checkSymbols();
        for (int command = 0; command < commandCount(); command++)
        {
            check(command);
        }
    }

    public static CommandStream read(final Path file) throws IOException
    {
        return new CommandStream(file, StreamFiles.map(file));
    }

    /** Returns all symbols in file order. */
    public List<Symbol> symbols()
    {
        return IntStream.range(0, symbolCount).mapToObj((symbol) -> new Symbol(
            symbolId(symbol), baseCurrency(symbol), quoteCurrency(symbol), baseScaleK(symbol), quoteScaleK(symbol),
            takerFee(symbol), makerFee(symbol))).toList();
    }

    public Command command(final int command)
    {
        return new Command(type(command), orderType(command), side(command), symbolOrCurrency(command), uid(command),
            orderId(command), price(command), size(command), reserveBidPrice(command));
    }

    BadInputException badHeader(final String field, final String rule, final Object found)
    {
        return BadInputException.of(file, "header", field, rule, found);
    }

    private void requireHeader(final String field, final int offset, final int value)
    {
        if (value != buffer.getInt(offset))
        {
            throw badHeader(field, "must be " + value, buffer.getInt(offset));
        }
    }

    private int count(final String field, final long value)
    {
        if (value < 0 || value > Integer.MAX_VALUE / RECORD_LENGTH)
        {
            throw badHeader(field, "must be 0 to " + Integer.MAX_VALUE / RECORD_LENGTH, value);
        }
        return (int)value;
    }

    private void checkSymbols()
    {
        final Set<Integer> symbolIds = new HashSet<>();
        for (int symbol = 0; symbol < symbolCount; symbol++)
        {
            final String place = "symbol " + symbol;
            if (!symbolIds.add(symbolId(symbol)))
            {
                throw BadInputException.of(file, place, "symbolId", "must be unique", symbolId(symbol));
            }
            final int type = buffer.getInt(symbolAt(symbol) + 4);
            if (0 != type)
            {
                throw BadInputException.of(file, place, "type", "must be 0, a currency exchange pair", type);
            }
            if (baseCurrency(symbol) == quoteCurrency(symbol))
            {
                throw BadInputException.of(
                    file, place, "quoteCurrency", "must differ from the base currency", quoteCurrency(symbol));
            }
            if (baseScaleK(symbol) < 1)
            {
                throw BadInputException.of(file, place, "baseScaleK", "must be at least 1", baseScaleK(symbol));
            }
            if (quoteScaleK(symbol) < 1)
            {
                throw BadInputException.of(file, place, "quoteScaleK", "must be at least 1", quoteScaleK(symbol));
            }
        }
    }

    private void check(final int command)
    {
        if (!TYPES.contains(type(command)))
        {
            throw bad(command, "command", "must be 1 to 4 or 10 to 13", type(command));
        }
        if (PLACE == type(command))
        {
            if (GTC != orderType(command) && IOC != orderType(command) && FOK_BUDGET != orderType(command))
            {
                throw bad(command, "order type", "must be 0 GTC, 1 IOC or 4 FOK_BUDGET", orderType(command));
            }
            if (side(command) > 1)
            {
                throw bad(command, "side", "must be 0 ASK or 1 BID", side(command));
            }
        }
        if (unsignedByte(command, 3) > HIGHEST_PHASE)
        {
            throw bad(command, "phase", "must be 0 setup, 1 fill or 2 bench", unsignedByte(command, 3));
        }
        if (command != seq(command))
        {
            throw bad(command, "seq", "must be the record's number from 0", seq(command));
        }
    }

    /** Returns the exception for an invalid field of a record. */
    BadInputException bad(final int command, final String field, final String rule, final Object found)
    {
        return BadInputException.of(file, "record " + command, field, rule, found);
    }

    BadInputException badSymbol(final int symbol, final String field, final String rule, final Object found)
    {
        return BadInputException.of(file, "symbol " + symbol, field, rule, found);
    }

    int symbolCount()
    {
        return symbolCount;
    }

    int setupCount()
    {
        return setupCount;
    }

    int fillCount()
    {
        return fillCount;
    }

    int benchCount()
    {
        return benchCount;
    }

    /** Returns the number of commands, including the untimed ones. */
    public int commandCount()
    {
        return setupCount + fillCount + benchCount;
    }

    /** Returns the index of the first timed command. */
    public int benchStart()
    {
        return setupCount + fillCount;
    }

    int userCount()
    {
        return buffer.getInt(56);
    }

    private int symbolAt(final int symbol)
    {
        return HEADER_LENGTH + symbol * RECORD_LENGTH;
    }

    int symbolId(final int symbol)
    {
        return buffer.getInt(symbolAt(symbol));
    }

    int baseCurrency(final int symbol)
    {
        return buffer.getInt(symbolAt(symbol) + 8);
    }

    int quoteCurrency(final int symbol)
    {
        return buffer.getInt(symbolAt(symbol) + 12);
    }

    long baseScaleK(final int symbol)
    {
        return buffer.getLong(symbolAt(symbol) + 16);
    }

    long quoteScaleK(final int symbol)
    {
        return buffer.getLong(symbolAt(symbol) + 24);
    }

    long takerFee(final int symbol)
    {
        return buffer.getLong(symbolAt(symbol) + 32);
    }

    long makerFee(final int symbol)
    {
        return buffer.getLong(symbolAt(symbol) + 40);
    }

    private int at(final int command)
    {
        return HEADER_LENGTH + (symbolCount + command) * RECORD_LENGTH;
    }

    private int unsignedByte(final int command, final int offset)
    {
        return buffer.get(at(command) + offset) & 0xFF;
    }

    int type(final int command)
    {
        return unsignedByte(command, 0);
    }

    int orderType(final int command)
    {
        return unsignedByte(command, 1);
    }

    private int side(final int command)
    {
        return unsignedByte(command, 2);
    }

    boolean isBid(final int command)
    {
        return 1 == side(command);
    }

    int symbolOrCurrency(final int command)
    {
        return buffer.getInt(at(command) + 4);
    }

    long uid(final int command)
    {
        return buffer.getLong(at(command) + 8);
    }

    long orderId(final int command)
    {
        return buffer.getLong(at(command) + 16);
    }

    long price(final int command)
    {
        return buffer.getLong(at(command) + 24);
    }

    long size(final int command)
    {
        return buffer.getLong(at(command) + 32);
    }

    long reserveBidPrice(final int command)
    {
        return buffer.getLong(at(command) + 40);
    }

    long seq(final int command)
    {
        return buffer.getLong(at(command) + 48);
    }
}
