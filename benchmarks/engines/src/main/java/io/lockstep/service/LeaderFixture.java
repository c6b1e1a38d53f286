package io.lockstep.service;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.service.egress.Egress;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventFanOut;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.ingress.IngressAdapter;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;

/**
 * A leader's command path without Aeron: decoder, deduplication, core, events and replies. Its tables have a node's
 * sizes, and the caller supplies the market and the commands. Single-threaded.
 */
public final class LeaderFixture
{
    private final ConnectedSession session = new ConnectedSession(null, Principal.of("bench", "GATEWAY", ""));
    private final ServiceStatus status = new ServiceStatus();
    private final CommandContext command = new CommandContext();
    private final EventPublisher events = new EventPublisher(command, status);
    private final RejectReader replies = new RejectReader(status);
    private final ExecutionReportPublisher reports =
        new ExecutionReportPublisher(command, new ConnectedSessions(), events, replies);
    private final ExchangeStateMachine core =
        new ExchangeStateMachine(new EventFanOut(new EventEncoder(command, events, status), reports));
    private final IngressAdapter ingress = new IngressAdapter(
        command, core, events, reports, new ResultPublisher(command, events, replies), new VerdictStore());
    private long logPosition;
    private long eventSeqBefore;

    public LeaderFixture()
    {
        events.start(new MemoryEventChannel(), RecordedTail.emptyAt(0));
        events.onNewLeadershipTerm(0);
    }

    /**
     * Returns the core. Call {@link #beginCommand} before applying a command directly to it, and {@link #endCommand}
     * afterwards.
     */
    public ExchangeStateMachine core()
    {
        return core;
    }

    public void beginCommand(final long nowNs)
    {
        events.beginCommand(nowNs);
    }

    public void endCommand()
    {
        events.endCommand();
    }

    /** Applies an SBE command as an entry of the log. */
    public void apply(final long nowNs, final DirectBuffer buffer, final int length)
    {
        replies.code = RejectCode.NONE;
        eventSeqBefore = events.eventSeq();
        logPosition += length;
        ingress.onMessage(session, logPosition, nowNs, buffer, 0, length);
    }

    /** @throws IllegalStateException if the last command was rejected or changed nothing, as a duplicate does. */
    public void requireApplied()
    {
        if (RejectCode.NONE != replies.code)
        {
            throw new IllegalStateException("the command was rejected: " + replies.code);
        }
        if (events.eventSeq() == eventSeqBefore)
        {
            throw new IllegalStateException("the command emitted no event");
        }
    }

    /** Discards every reply, except for its reject code. */
    private static final class RejectReader extends Egress
    {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final CommandResultDecoder result = new CommandResultDecoder();
        private RejectCode code = RejectCode.NONE;

        RejectReader(final ServiceStatus status)
        {
            super(status);
        }

        @Override
        protected void sendNow(final ConnectedSession session, final DirectBuffer reply, final int length)
        {
            if (CommandResultDecoder.TEMPLATE_ID == header.wrap(reply, 0).templateId())
            {
                code = result.wrapAndApplyHeader(reply, 0, header).code();
            }
        }

        @Override
        public boolean isSending()
        {
            return true;
        }
    }
}
