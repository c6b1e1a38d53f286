package io.lockstep.service.ingress;

import io.lockstep.core.CommandPrefetcher;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.service.verdict.VerdictLog;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;

import static io.lockstep.core.CommandPrefetcher.MAX_COMMANDS;

/**
 * Reads what the next commands of a batch will need: their verdicts' buckets, the verdicts that they evict, accounts
 * and balances. The reads are independent, so their cache misses overlap. No state or event depends on the values read,
 * but deduplication reuses each {@link #blockHash}. Allocates nothing.
 */
final class BatchPrefetcher
{
    private final CommandDecoder decoder = new CommandDecoder();
    private final RequestId clientOrderId = new RequestId();
    private final VerdictLog[] logs = new VerdictLog[MAX_COMMANDS];
    private final long[] keys = new long[MAX_COMMANDS];
    private final long[] orderKeys = new long[MAX_COMMANDS];
    private final ExchangeStateMachine core;
    private final VerdictStore verdicts;
    private final CommandPrefetcher records;
    private final LogPrefetcher books;
    private int keyCount;
    private int featureLevel;
    /** Keeps the JIT compiler from eliminating the reads. */
    private long sum;

    BatchPrefetcher(final ExchangeStateMachine core, final VerdictStore verdicts)
    {
        this.core = core;
        this.verdicts = verdicts;
        records = core.prefetcher();
        books = new LogPrefetcher(records);
    }

    /** Prefetches for up to {@link CommandPrefetcher#MAX_COMMANDS} commands, from this one on. */
    void prefetch(final BatchReader batch, final int first)
    {
        final DirectBuffer buffer = batch.buffer();
        featureLevel = core.featureLevel();
        final boolean hasLargeBooks = records.isWorthwhile();
        final boolean prefetchesAccounts = records.takeManyIdSearches() || records.hasManyAccounts();
        for (int i = first, end = Math.min(batch.count(), first + MAX_COMMANDS); i < end; i++)
        {
            if (!decode(buffer, batch.offset(i), batch.length(i), i - first))
            {
                continue;
            }
            if (hasLargeBooks)
            {
                books.announce(decoder);
            }
            else if (prefetchesAccounts && CommandKind.NEW_ORDER == decoder.kind())
            {
                decoder.idAt(NewOrderDecoder.clientOrderIdEncodingOffset(), clientOrderId);
                records.onAccount(
                    decoder.accountId(), decoder.intAt(NewOrderDecoder.instrumentIdEncodingOffset()), clientOrderId);
            }
        }
        long read = 0;
        for (int i = 0; i < keyCount; i++)
        {
            read += logs[i].peek(keys[i]);
        }
        for (int i = 0; i < keyCount; i++)
        {
            read += logs[i].peekLatest(keys[i]);
        }
        sum += read + verdicts.requests.peekOldest(keyCount) + verdicts.commands.peekOldest(keyCount);
        keyCount = 0;
        records.read();
    }

    /**
     * The {@link CommandHasher#blockHash} of a prefetched order without envelopes. It is NO_HASH for other commands,
     * and if the batch has raised the feature level.
     */
    long blockHash(final int index)
    {
        return featureLevel == core.featureLevel() ? orderKeys[index % MAX_COMMANDS] : CommandHasher.NO_HASH;
    }

    /** Notes the key of the command's verdict. Returns false unless the decoder is then at a valid command. */
    private boolean decode(final DirectBuffer buffer, final int offset, final int length, final int slot)
    {
        orderKeys[slot] = CommandHasher.NO_HASH;
        if (RejectCode.NONE != decoder.wrap(buffer, offset, length))
        {
            return false;
        }
        if (CommandKind.IDEMPOTENT_COMMAND == decoder.kind())
        {
            logs[keyCount] = verdicts.requests;
            keys[keyCount++] = CommandHasher.requestKey(
                core.chainId(), decoder.longAt(IdempotentCommandDecoder.keyHighEncodingOffset()));
            return RejectCode.NONE == decoder.unwrap(buffer);
        }
        if (DeduplicationRule.Scope.ORDER == decoder.kind().deduplication.scope())
        {
            logs[keyCount] = verdicts.commands;
            orderKeys[slot] =
                CommandHasher.blockHash(core.chainId(), decoder, Feature.DISTINCT_HASHES.isOn(featureLevel));
            keys[keyCount++] = orderKeys[slot];
        }
        return true;
    }
}
