package io.lockstep.service;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofLogon;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.service.egress.Egress;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventBatch;
import io.lockstep.service.events.EventChannel;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventFanOut;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.ingress.CommandScript;
import io.lockstep.service.ingress.IngressAdapter;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A leader's whole command path without Aeron: decoder, core, event encoder and replies. It repeats the rounds of a
 * {@link CommandScript}, and discards its output. It shares no state with the node's service. Single-threaded.
 */
public final class ScratchExchange
{
    /** Long enough that verdicts and transfers expire, so the state stays bounded. */
    private static final long COMMAND_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long START_NS = TimeUnit.DAYS.toNanos(20_000);
    private static final int LOG_BYTES_PER_COMMAND = 192;
    private static final int VERDICT_CAPACITY = 1024;
    /** More rounds than this compile nothing more. */
    private static final int MAX_WARM_UP_ROUNDS = 20_000;

    private final ConnectedSession session =
        new ConnectedSession(null, Principal.of("scratch", "GATEWAY,CASHIER,ADMIN,BRIDGE,NODE", ""));
    private final ProofSigner signer = new ProofSigner();
    private final ConnectedSession provenSession = logOnWithProof();
    private final ServiceStatus status = new ServiceStatus();
    private final ResultReader replies = new ResultReader(status);
    private final CommandScript script = new CommandScript();
    private final List<CommandScript.Step> round = script.round();
    private final BatchWriter batch = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
    /** A no-op command with no reply, used to fill a batch. */
    private final UnsafeBuffer emptyAck =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SettlementAckEncoder.BLOCK_LENGTH]);
    private final IngressAdapter ingress;
    private CommandScript.Step step;
    private Wire wire = Wire.BARE;
    private int nextIndex;
    private long logPosition;
    private long nowNs = START_NS;

    private enum Wire
    {
        BARE, PROVEN, BATCHED
    }

    /** Creates the market and its accounts. */
    public ScratchExchange()
    {
        new SettlementAckEncoder().wrapAndApplyHeader(emptyAck, 0, new MessageHeaderEncoder());
        final CommandContext command = new CommandContext();
        final EventPublisher events = new EventPublisher(command, status);
        final ExecutionReportPublisher reports =
            new ExecutionReportPublisher(command, new ConnectedSessions(), events, replies);
        final ExchangeStateMachine core =
            new ExchangeStateMachine(new EventFanOut(new EventEncoder(command, events, status), reports));
        ingress = new IngressAdapter(command, core, events, reports, new ResultPublisher(command, events, replies),
            new VerdictStore(VERDICT_CAPACITY));
        events.start(new DiscardingEventChannel(), RecordedTail.emptyAt(0));
        events.onNewLeadershipTerm(0);
        for (final CommandScript.Step setUp : script.setUp())
        {
            encode(setUp);
            apply();
        }
    }

    private ConnectedSession logOnWithProof()
    {
        final byte[] secret = new byte[32];
        final byte[] challenge = new byte[32];
        ProofLogon.markAsOffer(challenge);
        final byte[] key = ProofLogon.sessionKey(secret, challenge, signer.onChallenge(secret, challenge));
        return new ConnectedSession(null, Principal.decode(session.principal().encode(key)));
    }

    /**
     * Loads and compiles the code of every command on the calling thread.
     *
     * @return the number of commands applied; 0 if the duration is zero.
     */
    public static long warmUp(final long durationNs, final NanoClock clock)
    {
        if (0 == durationNs)
        {
            return 0;
        }
        final ScratchExchange exchange = new ScratchExchange();
        final long deadlineNs = clock.nanoTime() + durationNs;
        long rounds = 0;
        do
        {
            // Alternate between the wire forms, so that no form's first real command deoptimises the compiled code.
            exchange.wire = Wire.values()[(int)(rounds % Wire.values().length)];
            exchange.advanceTo(exchange.round.getLast().name());
            exchange.apply();
        }
        while (++rounds < MAX_WARM_UP_ROUNDS && clock.nanoTime() - deadlineNs < 0);
        return rounds * exchange.round.size();
    }

    /** The names of the commands of a round. */
    public static List<String> commandNames()
    {
        return new CommandScript().round().stream().map(CommandScript.Step::name).toList();
    }

    /**
     * Applies the script's commands before the next one with this name, and encodes that one for {@link #apply}.
     *
     * @throws IllegalArgumentException if the script has no such command.
     */
    public void advanceTo(final String name)
    {
        for (int i = 0; i < round.size(); i++)
        {
            encode(round.get(nextIndex));
            nextIndex = (nextIndex + 1) % round.size();
            if (0 == nextIndex)
            {
                ingress.onTimer(logPosition, nowNs);
            }
            if (step.name().equals(name))
            {
                return;
            }
            apply();
        }
        throw new IllegalArgumentException("the script has no command " + name);
    }

    private void encode(final CommandScript.Step next)
    {
        step = next;
        nowNs += COMMAND_INTERVAL_NS;
        logPosition += LOG_BYTES_PER_COMMAND;
        script.encode(next, nowNs);
    }

    /**
     * Applies the encoded command.
     *
     * @throws IllegalStateException if the result differs from the script's, because a reject would run other code.
     */
    public void apply()
    {
        replies.code = RejectCode.NONE;
        switch (wire)
        {
            case BARE -> ingress.onMessage(session, logPosition, nowNs, script.buffer(), 0, script.length());
            case PROVEN -> applyProven(script.buffer(), script.length());
            default ->
            {
                batch.begin(Packing.XOR, BatchFormat.MAX_LENGTH);
                batch.add(emptyAck, 0, emptyAck.capacity());
                batch.add(emptyAck, 0, emptyAck.capacity());
                batch.add(script.buffer(), 0, script.length());
                applyProven(batch.buffer(), batch.length());
            }
        }
        if (step.result() != replies.code)
        {
            throw new IllegalStateException("scratch command '" + step.name() + "' got " + replies.code);
        }
    }

    private void applyProven(final DirectBuffer message, final int length)
    {
        final DirectBuffer signed = signer.sign(provenSession.id(), message, 0, length);
        ingress.onMessage(provenSession, logPosition, nowNs, signed, 0, ProofEnvelope.LENGTH + length);
    }

    /** Keeps the code of the last CommandResult, and sends nothing. */
    private static final class ResultReader extends Egress
    {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final CommandResultDecoder result = new CommandResultDecoder();
        private RejectCode code;

        ResultReader(final ServiceStatus status)
        {
            super(status);
        }

        @Override
        public boolean isSending()
        {
            return true;
        }

        @Override
        public void send(final ConnectedSession session, final DirectBuffer buffer, final int length)
        {
            if (CommandResultDecoder.TEMPLATE_ID == header.wrap(buffer, 0).templateId())
            {
                code = result.wrapAndApplyHeader(buffer, 0, header).code();
            }
            super.send(session, buffer, length);
        }

        @Override
        protected void sendNow(final ConnectedSession session, final DirectBuffer buffer, final int length)
        {
        }
    }

    /** Frames events in a batch as the node does, and drops each full batch. */
    private static final class DiscardingEventChannel implements EventChannel
    {
        private final EventBatch batch = new EventBatch(0, 0, null);

        @Override
        public long claim(final long endPosition, final int length)
        {
            if (!batch.reaches(endPosition))
            {
                batch.restart(endPosition - EventBatch.frameLength(length));
            }
            return batch.claim(endPosition, length);
        }

        @Override
        public void commit()
        {
            batch.commit();
        }
    }
}
