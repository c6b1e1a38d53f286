package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.CoreTarget;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.ClaimRestoreEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.SetCommandBarEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.sbe.snapshot.OrderRecordEncoder;
import io.lockstep.sbe.snapshot.ProofCounterRecordDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import io.lockstep.sbe.snapshot.SnapshotEndDecoder;
import io.lockstep.sbe.snapshot.VerdictLogRecordDecoder;
import io.lockstep.sbe.snapshot.VerdictRecordDecoder;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.ingress.CommandScript;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.snapshot.SnapshotTaker;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A command that changes the state hash, or anything else in a snapshot, emits an event. */
class RecordedChangesTest
{
    private static final int COMMANDS = 1_200;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    /** The records of a snapshot that may change without an event. */
    private static final Set<Integer> UNRECORDED = Set.of(
        // Deduplication state only decides the replies to copies.
        VerdictRecordDecoder.TEMPLATE_ID, VerdictLogRecordDecoder.TEMPLATE_ID,
        // A counter belongs to a session, and a restore ends all sessions.
        ProofCounterRecordDecoder.TEMPLATE_ID,
        // These have the time, the record count, and the bridge's acknowledgement. An event for an acknowledgement
        // would need the next one.
        SnapshotBeginDecoder.TEMPLATE_ID, SnapshotEndDecoder.TEMPLATE_ID);

    private final ServiceFixture service = new ServiceFixture().startEmpty();
    /** Gets each command first, so that only those without an event cost two snapshots. */
    private final ServiceFixture scout = new ServiceFixture().startEmpty();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Set<CommandKind> silent = EnumSet.noneOf(CommandKind.class);
    private ConnectedSession sender = service.session;

    /** The script has a command of every kind, as ScratchExchangeTest checks. */
    @Test
    void shouldRecordACommandOfEveryKind()
    {
        final CommandScript script = new CommandScript();
        Stream.concat(script.setUp().stream(), script.round().stream()).forEach((step) ->
        {
            final long timeNs = Math.max(ServiceFixture.NOW_NS, service.core.nowNs() + 1);
            script.encode(step, timeNs);
            apply(script.buffer(), script.length(), timeNs);
        });

        assertEquals(Set.of(), silent);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldRecordRandomCommands(final long seed)
    {
        applyRandom(seed, FeatureLevel.LATEST);

        assertEquals(Set.of(), silent, "seed " + seed);
    }

    /** Approvals and keys need several senders, so the oracle gives them to the core, below the ingress. */
    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void shouldRecordRandomCommandsOfStaff(final long seed)
    {
        final Map<ServiceFixture, CoreTarget> cores = Map.of(
            service, new CoreTarget(service.core, FeatureLevel.LATEST),
            scout, new CoreTarget(scout.core, FeatureLevel.LATEST));
        final Set<Command.Kind> kinds = EnumSet.noneOf(Command.Kind.class);
        for (final Command command : OracleRun.script(seed, COMMANDS, FeatureLevel.LATEST, true).commands())
        {
            final Consumer<ServiceFixture> send = (it) ->
            {
                it.events.beginCommand(command.timestampNs());
                command.sendTo(cores.get(it));
                it.events.endCommand();
            };
            if (changesSilently(command.timestampNs(), send))
            {
                kinds.add(command.kind());
            }
        }

        // The ingress records these, as the other tests show.
        kinds.removeAll(Set.of(Command.Kind.CANCEL_AFTER, Command.Kind.MAKER_PROTECTION, Command.Kind.CLAIM));
        assertEquals(Set.of(), kinds, "seed " + seed);
    }

    @Test
    void shouldRecordTheCommandsOfARestore()
    {
        apply(service.buffer, service.genesis(), ServiceFixture.NOW_NS);
        restore();

        assertEquals(Set.of(), silent);
    }

    /** Released logs replay to the same events. This also shows that the other tests can fail. */
    @Test
    void shouldKeepTheSettingsOutOfTheEventsAtLevel8()
    {
        applyRandom(1, 8);
        restore();

        assertEquals(
            EnumSet.of(CommandKind.CANCEL_ALL_AFTER, CommandKind.SET_MAKER_PROTECTION, CommandKind.CLAIM_RESTORE,
            CommandKind.SET_COMMAND_BAR), silent);
    }

    private void applyRandom(final long seed, final int featureLevel)
    {
        final CommandWire wire = new CommandWire();
        wire.featureLevel = featureLevel;
        for (final Command command : OracleRun.commands(seed, COMMANDS, featureLevel))
        {
            final int length = command.sendTo(wire);
            if (length > 0)
            {
                apply(wire.buffer, length, command.timestampNs());
            }
        }
    }

    private void restore()
    {
        sender = new ConnectedSession(null, Principal.of("operator", "ADMIN,NODE", ""));
        final RestoreToken token = new RestoreToken(1, 2);
        apply(new CloseExchangeEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).idFloor(0)
            .reason(io.lockstep.sbe.common.ClosureReason.RESTORE));
        assertEquals(ClosureReason.RESTORE, service.core.closure());
        apply(new BeginEpochEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .tokenDigest(token.digest()));
        apply(new ClaimRestoreEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).tokenHigh(1).tokenLow(2));
        apply(new SetCommandBarEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).fingerprint(7));
        apply(new SetCommandBarEncoder().wrapAndApplyHeader(service.buffer, 0, service.header).fingerprint(0));
    }

    private void apply(final MessageEncoderFlyweight message)
    {
        apply(service.buffer, HEADER + message.encodedLength(), service.core.nowNs() + 1);
    }

    private void apply(final DirectBuffer message, final int length, final long timeNs)
    {
        if (changesSilently(timeNs, (it) -> it.ingress.onMessage(sender, 0, timeNs, message, 0, length)))
        {
            silent.add(CommandKind.of(service.command.templateId));
        }
    }

    /** The time passes first. What it ends without an event follows from the times in earlier events. */
    private boolean changesSilently(final long timeNs, final Consumer<ServiceFixture> command)
    {
        scout.ingress.onTimer(0, timeNs);
        service.ingress.onTimer(0, timeNs);
        final int eventCount = scout.channel.frames.size();
        command.accept(scout);
        final boolean hasNoEvent = IntStream.range(eventCount, scout.channel.frames.size()).allMatch(this::isEnvelope);
        final List<UnsafeBuffer> before = hasNoEvent ? state() : null;
        command.accept(service);
        return hasNoEvent && !before.equals(state());
    }

    private boolean isEnvelope(final int eventIndex)
    {
        header.wrap(new UnsafeBuffer(scout.channel.event(eventIndex)), 0);
        return CommandAttributedDecoder.TEMPLATE_ID == header.templateId() && 0 == header.version();
    }

    /** A snapshot has all that the state hash covers, and also the feature level and the bars. */
    private List<UnsafeBuffer> state()
    {
        final List<UnsafeBuffer> records = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventStream.FRAME_HEADER_LENGTH + length]);
            claim.wrap(frame, 0, frame.capacity());
            records.add(new UnsafeBuffer(frame, EventStream.FRAME_HEADER_LENGTH, length));
        }).take(service.core, service.events, service.verdicts);
        records.removeIf((record) -> UNRECORDED.contains(header.wrap(record, 0).templateId()));
        // A move to the same price, and a quote that stays, only note their request time, to reject older requests.
        records.stream().filter((record) -> OrderRecordEncoder.TEMPLATE_ID == header.wrap(record, 0).templateId())
            .forEach((record) -> new OrderRecordEncoder().wrap(record, HEADER).requestTimeNs(0));
        return records;
    }
}
