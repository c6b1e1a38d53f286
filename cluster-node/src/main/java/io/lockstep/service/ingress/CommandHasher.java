package io.lockstep.service.ingress;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Hashing64;
import io.lockstep.service.ingress.DeduplicationRule.Scope;
import io.lockstep.service.session.CommandContext;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

/**
 * Computes the key and the digest under which a command's verdict is stored. Snapshots hold them, so neither form of
 * the hash may change. The seed is the chain id, which traders do not know.
 * <p>
 * The folded hash is used from feature level 9 on. In the earlier one, a difference in the last byte of a word can
 * cancel one in the next word. Allocates nothing.
 */
final class CommandHasher
{
    static final long NO_HASH = 0;

    private static final long KEY_SALT = 0x6B65_7973;
    /** They make the operands of a multiplication look random. These are the fractions of the roots of 7 and 11. */
    private static final long LEFT_KEY = 0xA54F_F53A_5F1D_36F1L;
    private static final long RIGHT_KEY = 0x510E_527F_ADE6_82D1L;

    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final OptionsEnvelope options;
    private long key;
    private long digest;

    CommandHasher(final CommandContext command, final ExchangeStateMachine core, final OptionsEnvelope options)
    {
        this.command = command;
        this.core = core;
        this.options = options;
    }

    /** The key of a verdict that is stored under an idempotency key. */
    static long requestKey(final long secret, final long keyHigh)
    {
        return stir(stir(secret, KEY_SALT), keyHigh);
    }

    /** The key of the verdict of an order without envelopes. Other commands' keys begin with it. */
    static long blockHash(final long secret, final CommandDecoder decoder, final boolean isFolded)
    {
        final CommandKind kind = decoder.kind();
        final int length = Scope.QUOTES == kind.deduplication.scope() ? decoder.bodyLength() : kind.blockLength;
        if (!isFolded)
        {
            return stirBlock(stir(secret, decoder.templateId()), decoder.buffer(), decoder.body(), length);
        }
        final long seed = fold(secret, decoder.templateId(), secret ^ RIGHT_KEY ^ length);
        return foldBlock(secret, seed, decoder.buffer(), decoder.body(), length);
    }

    /** @param knownHash the command's {@link #blockHash} in the same form, or {@link #NO_HASH} to compute that. */
    void hash(final CommandDecoder decoder, final DirectBuffer buffer, final long knownHash, final boolean isFolded)
    {
        final long secret = core.chainId();
        long hash = NO_HASH == knownHash ? blockHash(secret, decoder, isFolded) : knownHash;
        if (options.isPresent())
        {
            hash = options.mixGroup(isFolded ?
                foldBlock(secret, hash, buffer, options.body(), options.blockLength()) :
                stirBlock(hash, buffer, options.body(), options.blockLength()));
        }
        final Scope scope = decoder.kind().deduplication.scope();
        if (Scope.ADMINISTRATION == scope)
        {
            // The key identifies only the session and the correlation id, and the digest covers the fields. A different
            // command with the same correlation id thus replaces the verdict, so clients may reuse correlation ids.
            key = stir(stir(secret, command.session.id()), command.correlationId);
            digest = hash;
        }
        else
        {
            key = Scope.CHANGE == scope || Scope.COMPLETION == scope ? stir(hash, command.correlationId) : hash;
            digest = decoder.accountId();
        }
    }

    long key()
    {
        return key;
    }

    long digest()
    {
        return digest;
    }

    /** Hashes a message's block, two words at a time, without the correlation id at its start. */
    private static long foldBlock(
        final long secret, final long seed, final DirectBuffer buffer, final int body, final int blockLength)
    {
        buffer.boundsCheck(body, blockLength);
        final byte[] array = buffer.byteArray();
        final long address = buffer.addressOffset() + body;
        int at = Long.BYTES;
        long hash = seed;
        for (; at <= blockLength - 2 * Long.BYTES; at += 2 * Long.BYTES)
        {
            hash = fold(secret, wordAt(array, address + at), hash ^ wordAt(array, address + at + Long.BYTES));
        }
        if (at <= blockLength - Long.BYTES)
        {
            hash = fold(secret, wordAt(array, address + at), hash);
            at += Long.BYTES;
        }
        long rest = 0;
        for (; at < blockLength; at++)
        {
            rest = rest << Byte.SIZE | Byte.toUnsignedLong(UnsafeApi.getByte(array, address + at));
        }
        return fold(secret, rest, hash);
    }

    /** Combines both halves of a 128-bit product. It is unsigned, because two changes of sign would cancel out. */
    private static long fold(final long secret, final long word, final long hash)
    {
        final long keyed = word ^ secret ^ LEFT_KEY;
        final long high = Math.multiplyHigh(keyed, hash) + (keyed >> 63 & hash) + (hash >> 63 & keyed);
        return high ^ keyed * hash;
    }

    /** As {@link #foldBlock}, below feature level 9. */
    private static long stirBlock(final long seed, final DirectBuffer buffer, final int body, final int blockLength)
    {
        buffer.boundsCheck(body, blockLength);
        final byte[] array = buffer.byteArray();
        final long address = buffer.addressOffset() + body;
        int at = Long.BYTES;
        long hash = seed;
        for (; at <= blockLength - Long.BYTES; at += Long.BYTES)
        {
            hash = stir(hash, wordAt(array, address + at));
        }
        for (; at < blockLength; at++)
        {
            hash = stir(hash, UnsafeApi.getByte(array, address + at));
        }
        return hash;
    }

    private static long stir(final long hash, final long value)
    {
        final long mixed = Hashing64.mix(hash, value);
        return mixed ^ mixed >>> 32;
    }

    private static long wordAt(final byte[] array, final long address)
    {
        return UnsafeApi.getLongUnaligned(array, address, false);
    }
}
