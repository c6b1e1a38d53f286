package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.client.AmendOrderQuantityDecoder;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.MoveOrderDecoder;
import io.lockstep.sbe.client.NewOrderAgainDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.ReplaceOrderDecoder;
import io.lockstep.sbe.client.ReplaceQuotesDecoder;
import io.lockstep.sbe.client.ReportQueryDecoder;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ReferenceQueryHandler;
import io.lockstep.service.egress.ReportQueryRouter;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.session.CommandContext;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.util.Arrays;
import java.util.function.Consumer;

/** Runs the handler of the current command's row, and holds all that a handler may use. */
final class CommandHandlers
{
    final CommandDecoder decoder;
    final ExchangeStateMachine core;
    final EventPublisher events;
    final ResultPublisher replies;
    final AttributionHandler attribution;
    final Deduplicator deduplicator;
    final OrderIngress orders;
    final QuoteIngress quotes;
    final AccountIngress accounts;
    final ApiKeyIngress apiKeys;
    final SettingIngress settings;
    final BarHandler bars;
    final MessageLimiter limiter;
    final ReferenceQueryHandler referenceQueries;
    private final ReportQueryRouter reportQueries;
    /** By the ordinal of their kind. A decoder has state, so two services in one process must not share it. */
    private final MessageDecoderFlyweight[] messages =
        Arrays.stream(CommandKind.values()).map((kind) -> kind.row.decoder.get())
        .toArray(MessageDecoderFlyweight[]::new);

    CommandHandlers(
        final CommandContext command,
        final CommandDecoder decoder,
        final ExchangeStateMachine core,
        final EventPublisher events,
        final ResultPublisher replies,
        final AttributionHandler attribution,
        final Deduplicator deduplicator,
        final BarHandler bars,
        final MessageLimiter limiter,
        final OrderIngress orders,
        final QuoteIngress quotes,
        final ExecutionReportPublisher reports)
    {
        this.decoder = decoder;
        this.core = core;
        this.events = events;
        this.replies = replies;
        this.attribution = attribution;
        this.deduplicator = deduplicator;
        this.bars = bars;
        this.limiter = limiter;
        this.orders = orders;
        this.quotes = quotes;
        this.reportQueries = reports.newQueryRouter();
        this.referenceQueries = reports.newReferenceQueries(core);
        this.accounts = new AccountIngress(command, core, replies, deduplicator);
        this.apiKeys = new ApiKeyIngress(core);
        this.settings = new SettingIngress(core, attribution);
    }

    /**
     * The switch cases are identical on purpose. The JIT compiler profiles each call site separately, so a frequent
     * command's site sees only its own handler, which can then be inlined.
     */
    void dispatch()
    {
        final Consumer<CommandHandlers> handler = decoder.kind().handler;
        switch (decoder.templateId())
        {
            case NewOrderDecoder.TEMPLATE_ID -> handler.accept(this);
            case NewOrderAgainDecoder.TEMPLATE_ID -> handler.accept(this);
            case CancelOrderDecoder.TEMPLATE_ID -> handler.accept(this);
            case ReplaceOrderDecoder.TEMPLATE_ID -> handler.accept(this);
            case AmendOrderQuantityDecoder.TEMPLATE_ID -> handler.accept(this);
            case MoveOrderDecoder.TEMPLATE_ID -> handler.accept(this);
            case ReplaceQuotesDecoder.TEMPLATE_ID -> handler.accept(this);
            default -> handler.accept(this);
        }
    }

    /** Tells the core who sent the current command, and returns its message in the decoder of its row. */
    @SuppressWarnings("unchecked")
    <M extends MessageDecoderFlyweight> M begin()
    {
        attribution.describe(core.requester());
        return decoder.read((M)messages[decoder.kind().ordinal()]);
    }

    void answer(final CommandOutcome outcome)
    {
        replies.result(outcome, decoder.accountId(), Quantities.NULL_VALUE, null, core.nowNs());
    }

    void takeStateHash()
    {
        if (0 == core.chainId())
        {
            replies.reject(RejectCode.NOT_INITIALISED, Quantities.NULL_VALUE, core.nowNs());
        }
        else
        {
            final long stateHash = core.takeStateHash();
            replies.stateHash(stateHash);
        }
    }

    void queryReports(final ReportQueryDecoder query)
    {
        replies.endCommand();
        final Account account = core.balances().account(query.accountId());
        final RejectCode code =
            reportQueries.route(query, null == account ? 0 : account.accountSeq(), events.eventSeq());
        if (RejectCode.NONE != code)
        {
            replies.reject(code, query.accountId(), core.nowNs());
        }
    }

    /** @param code NONE if the query has been answered. */
    void endQuery(final RejectCode code)
    {
        if (RejectCode.NONE != code)
        {
            replies.reject(code, Quantities.NULL_VALUE, core.nowNs());
        }
    }
}
