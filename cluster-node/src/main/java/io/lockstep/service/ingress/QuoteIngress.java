package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.service.egress.ResultPublisher;
import org.agrona.DirectBuffer;

/** Decodes ReplaceQuotes, passes it to the core and replies. Allocates nothing. */
final class QuoteIngress
{
    private final ReplaceQuotesDecoder message = new ReplaceQuotesDecoder();
    private final ReplaceQuotes quotes = new ReplaceQuotes();
    private final ExchangeStateMachine core;
    private final ResultPublisher replies;
    private final OptionsEnvelope options;

    QuoteIngress(
        final ExchangeStateMachine core,
        final ResultPublisher replies,
        final OptionsEnvelope options)
    {
        this.options = options;
        this.core = core;
        this.replies = replies;
    }

    void apply(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        decode(decoder, buffer);
        final CommandOutcome outcome = core.replaceQuotes(quotes);
        if (RejectCode.NONE == outcome.code())
        {
            replies.quotes(quotes, outcome, false, core.nowNs());
        }
        else
        {
            replies.result(outcome, quotes.accountId, Quantities.NULL_VALUE, null, core.nowNs());
        }
    }

    /** Answers the copy of an applied command with the quotes that are open at its levels now. */
    void answerCopy(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        decode(decoder, buffer);
        replies.quotes(quotes, core.queryQuotes(quotes), true, core.nowNs());
    }

    private void decode(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        message.wrap(buffer, decoder.body(), decoder.blockLength(), decoder.version());
        quotes.accountId = message.accountId();
        quotes.instrumentId = message.instrumentId();
        quotes.requestTimeNs = message.requestTimeNs();
        quotes.options = options.ofOrder(0);

        final ReplaceQuotesDecoder.LevelsDecoder levels = message.levels();
        quotes.levelCount = levels.count();
        for (int i = 0; i < quotes.storedCount(); i++)
        {
            final ReplaceQuotes.Level level = quotes.levels[i];
            level.side = Side.of(levels.next().sideRaw());
            level.price = levels.price();
            level.quantity = levels.quantity();
        }
    }
}
