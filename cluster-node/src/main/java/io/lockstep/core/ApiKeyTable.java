package io.lockstep.core;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Name;

/**
 * The API keys, off-heap, by digest and by name. They are numbered from 1 in the order of their arrival, which is the
 * same on every node. A revoked key keeps its record, so that no key file can bring it back. Only growth allocates.
 */
final class ApiKeyTable
{
    static final int NONE = 0;

    private static final int DIGEST_HIGH = 0;
    private static final int DIGEST_LOW = 8;
    private static final int ACCOUNT_ID = 16;
    private static final int VERSION = 24;
    private static final int ISSUED_TIME = 32;
    private static final int LISTEN_OPENED_TIME = 40;
    private static final int LISTEN_EXPIRE_TIME = 48;
    private static final int SEALED_OFFSET = 56;
    private static final int PERMISSIONS = 64;
    private static final int SEALED_LENGTH = 68;
    private static final int NAME = 72;
    private static final int ISSUED_BY = NAME + Name.WORDS * Long.BYTES;
    private static final int RECORD_LENGTH = ISSUED_BY + Name.WORDS * Long.BYTES;
    /** Sealed bytes lie in blocks whose lengths are multiples of this. */
    private static final int BLOCK_STEP = 64;
    private static final int INITIAL_KEYS = 16;

    private final OffHeapMemory records = new OffHeapMemory(INITIAL_KEYS * RECORD_LENGTH);
    private final OffHeapMemory blocks = new OffHeapMemory(INITIAL_KEYS * BLOCK_STEP);
    /** The first free block of each length, or 0. A free block begins with the offset of the next. */
    private final long[] freeBlocks = new long[steps(ApiKeyState.MAX_SEALED_LENGTH) + 1];
    private final HashIndex byDigest = new HashIndex(INITIAL_KEYS);
    private final HashIndex byName = new HashIndex(INITIAL_KEYS);
    private final Name candidate = new Name();
    /** Offset 0 stands for no block. */
    private long blocksEnd = BLOCK_STEP;
    private ApiKeyListener listener = (key) -> {};

    int size()
    {
        return byDigest.size();
    }

    long recordBytes()
    {
        return offsetOf(size() + 1) + blocksEnd - BLOCK_STEP;
    }

    /** Returns the key's number, or {@link #NONE}. */
    int find(final long digestHigh, final long digestLow)
    {
        final long hash = hashOf(digestHigh, digestLow);
        for (int slot = byDigest.first(hash); HashIndex.MISSING != slot; slot = byDigest.next(hash, slot))
        {
            final int number = byDigest.reference(hash, slot);
            final long record = offsetOf(number);
            if (digestHigh == records.getLong(record + DIGEST_HIGH) &&
                digestLow == records.getLong(record + DIGEST_LOW))
            {
                return number;
            }
        }
        return NONE;
    }

    /** Returns the number of the key with this name, or {@link #NONE}. */
    int find(final Name name)
    {
        final long hash = name.hash();
        for (int slot = byName.first(hash); HashIndex.MISSING != slot; slot = byName.next(hash, slot))
        {
            final int number = byName.reference(hash, slot);
            read(offsetOf(number) + NAME, candidate);
            if (candidate.equals(name))
            {
                return number;
            }
        }
        return NONE;
    }

    /** Whether a key with another name has the same hash. Revoked keys count too. */
    boolean hasTwin(final Name name)
    {
        final long hash = name.hash();
        for (int slot = byName.first(hash); HashIndex.MISSING != slot; slot = byName.next(hash, slot))
        {
            read(offsetOf(byName.reference(hash, slot)) + NAME, candidate);
            if (candidate.isTwinOf(name))
            {
                return true;
            }
        }
        return false;
    }

    /** False for an unknown name, such as that of a key which is only in a gateway's file. */
    boolean isRevoked(final Name key)
    {
        final int number = find(key);
        return NONE != number && 0 == records.getInt(offsetOf(number) + SEALED_LENGTH);
    }

    int permissions(final int number)
    {
        return records.getInt(offsetOf(number) + PERMISSIONS);
    }

    ApiKeyState read(final int number, final ApiKeyState key)
    {
        final long record = offsetOf(number);
        key.digestHigh = records.getLong(record + DIGEST_HIGH);
        key.digestLow = records.getLong(record + DIGEST_LOW);
        key.accountId = records.getLong(record + ACCOUNT_ID);
        key.version = records.getLong(record + VERSION);
        key.issuedTimeNs = records.getLong(record + ISSUED_TIME);
        key.listenOpenedTimeNs = records.getLong(record + LISTEN_OPENED_TIME);
        key.listenExpireTimeNs = records.getLong(record + LISTEN_EXPIRE_TIME);
        key.permissions = records.getInt(record + PERMISSIONS);
        key.sealedLength = records.getInt(record + SEALED_LENGTH);
        read(record + NAME, key.name);
        read(record + ISSUED_BY, key.issuedBy);
        final long block = records.getLong(record + SEALED_OFFSET);
        for (int i = 0; i < key.sealedWords(); i++)
        {
            key.sealed[i] = blocks.getLong(block + (long)i * Long.BYTES);
        }
        return key;
    }

    /** Adds a key whose digest and name are new. */
    void add(final ApiKeyState key)
    {
        final int number = size() + 1;
        final long record = offsetOf(number);
        records.ensure(record + RECORD_LENGTH);
        records.putLong(record + DIGEST_HIGH, key.digestHigh);
        records.putLong(record + DIGEST_LOW, key.digestLow);
        records.putInt(record + SEALED_LENGTH, 0);
        write(record + NAME, key.name);
        byDigest.add(hashOf(key.digestHigh, key.digestLow), number);
        if (!key.name.isEmpty())
        {
            byName.add(key.name.hash(), number);
        }
        update(number, key);
    }

    /** Stores all fields but the digest and the name, which never change. */
    void update(final int number, final ApiKeyState key)
    {
        final long record = offsetOf(number);
        free(record);
        final long block = key.isRevoked() ? 0 : allocate(steps(key.sealedLength));
        for (int i = 0; i < key.sealedWords(); i++)
        {
            blocks.putLong(block + (long)i * Long.BYTES, key.sealed[i]);
        }
        records.putLong(record + ACCOUNT_ID, key.accountId);
        records.putLong(record + VERSION, key.version);
        records.putLong(record + ISSUED_TIME, key.issuedTimeNs);
        records.putLong(record + LISTEN_OPENED_TIME, key.listenOpenedTimeNs);
        records.putLong(record + LISTEN_EXPIRE_TIME, key.listenExpireTimeNs);
        records.putLong(record + SEALED_OFFSET, block);
        records.putInt(record + PERMISSIONS, key.permissions);
        records.putInt(record + SEALED_LENGTH, key.sealedLength);
        write(record + ISSUED_BY, key.issuedBy);
        listener.onApiKey(key);
    }

    void listener(final ApiKeyListener newListener)
    {
        listener = newListener;
    }

    private void free(final long record)
    {
        final int steps = steps(records.getInt(record + SEALED_LENGTH));
        if (0 != steps)
        {
            final long block = records.getLong(record + SEALED_OFFSET);
            blocks.putLong(block, freeBlocks[steps]);
            freeBlocks[steps] = block;
        }
    }

    private long allocate(final int steps)
    {
        final long free = freeBlocks[steps];
        if (0 != free)
        {
            freeBlocks[steps] = blocks.getLong(free);
            return free;
        }
        final long block = blocksEnd;
        blocksEnd += (long)steps * BLOCK_STEP;
        blocks.ensure(blocksEnd);
        return block;
    }

    private void read(final long offset, final Name name)
    {
        for (int i = 0; i < Name.WORDS; i++)
        {
            name.word(i, records.getLong(offset + (long)i * Long.BYTES));
        }
    }

    private void write(final long offset, final Name name)
    {
        for (int i = 0; i < Name.WORDS; i++)
        {
            records.putLong(offset + (long)i * Long.BYTES, name.word(i));
        }
    }

    private static int steps(final int length)
    {
        return (length + BLOCK_STEP - 1) / BLOCK_STEP;
    }

    private static long offsetOf(final int number)
    {
        return (number - 1L) * RECORD_LENGTH;
    }

    private static long hashOf(final long digestHigh, final long digestLow)
    {
        return Hashing64.finish(Hashing64.mix(digestHigh, digestLow));
    }
}
