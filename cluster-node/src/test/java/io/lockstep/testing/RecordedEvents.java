package io.lockstep.testing;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.sbe.EventStream;
import io.lockstep.service.status.ServiceStatus;

import java.io.File;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads what a node recorded, as a consumer does.
 */
final class RecordedEvents
{
    private static final int REPLAY_STREAM_ID = 7_000;
    private static final int FRAGMENT_LIMIT = 100;
    private static final int PADDING_BYTES = 352;

    private RecordedEvents()
    {
    }

    private static AeronArchive connect(final String aeronDirectoryName, final String archiveEndpoint)
    {
        return AeronArchive.connect(new AeronArchive.Context()
            .aeronDirectoryName(aeronDirectoryName)
            .controlRequestChannel("aeron:udp?endpoint=" + archiveEndpoint)
            .controlResponseChannel("aeron:udp?endpoint=127.0.0.1:0")
            .credentialsSupplier(
                new ChallengeResponse(TestPrincipals.BRIDGE, TestPrincipals.secret(TestPrincipals.BRIDGE))));
    }

    /** Id and start position of the newest recording. */
    private static long[] find(final AeronArchive archive)
    {
        final long[] recording = {-1, 0};
        archive.listRecordingsForUri(
            0, Integer.MAX_VALUE, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition,
                stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) ->
            {
                recording[0] = recordingId;
                recording[1] = startPosition;
            });
        return recording;
    }

    static long newest(final String aeronDirectoryName, final String archiveEndpoint)
    {
        try (AeronArchive archive = connect(aeronDirectoryName, archiveEndpoint))
        {
            return find(archive)[0];
        }
    }

    static long firstPosition(final String aeronDirectoryName, final String archiveEndpoint)
    {
        try (AeronArchive archive = connect(aeronDirectoryName, archiveEndpoint))
        {
            return find(archive)[1];
        }
    }

    /** Cut the newest recording of an archive that no node runs on. */
    @SuppressWarnings("try")
    static void truncate(
        final String aeronDirectoryName, final File archiveDir, final String endpoint, final long position)
    {
        try (ArchivingMediaDriver archiving = launch(aeronDirectoryName, archiveDir, endpoint);
            AeronArchive archive = connect(aeronDirectoryName, endpoint))
        {
            archive.truncateRecording(find(archive)[0], position);
        }
    }

    /** Append padding to the newest recording of an archive that no node runs on. */
    @SuppressWarnings("try")
    static void pad(final String aeronDirectoryName, final File archiveDir, final String endpoint)
    {
        try (ArchivingMediaDriver archiving = launch(aeronDirectoryName, archiveDir, endpoint);
            AeronArchive archive = connect(aeronDirectoryName, endpoint))
        {
            final long recordingId = find(archive)[0];
            final long end = archive.getStopPosition(recordingId);
            try (ExclusivePublication publication = archive.context().aeron().addExclusivePublication(
                new ChannelUriStringBuilder().media(CommonContext.IPC_MEDIA).alias(EventStream.ALIAS)
                    .mtu(EventStream.MTU_LENGTH)
                    .initialPosition(end, EventStream.INITIAL_TERM_ID, EventStream.TERM_LENGTH).build(),
                EventStream.STREAM_ID))
            {
                archive.extendRecording(
                    recordingId, "aeron:ipc?session-id=" + publication.sessionId(), EventStream.STREAM_ID,
                    SourceLocation.LOCAL);
                Await.until("connected", publication::isConnected);
                Await.until("padded", () -> publication.appendPadding(PADDING_BYTES) > end);
                Await.until("recorded", () -> archive.getMaxRecordedPosition(recordingId) == publication.position());
            }
            Await.until("ended", () -> archive.getStopPosition(recordingId) > end);
        }
    }

    private static ArchivingMediaDriver launch(
        final String aeronDirectoryName, final File archiveDir, final String endpoint)
    {
        return ArchivingMediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(aeronDirectoryName)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED),
            new Archive.Context()
                .aeronDirectoryName(aeronDirectoryName)
                .archiveDir(archiveDir)
                .markFileDir(new File(aeronDirectoryName))
                .controlChannel("aeron:udp?endpoint=" + endpoint)
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c())
                .threadingMode(ArchiveThreadingMode.SHARED));
    }

    static List<byte[]> read(final String aeronDirectoryName, final String archiveEndpoint, final ServiceStatus status)
    {
        final List<byte[]> events = new ArrayList<>();
        try (AeronArchive archive = connect(aeronDirectoryName, archiveEndpoint))
        {
            final long[] recording = find(archive);
            final long end = status.eventPosition();
            Await.until("events are recorded", () -> archive.getRecordingPosition(recording[0]) >= end);
            try (Subscription subscription = archive.context().aeron()
                .addSubscription("aeron:udp?endpoint=127.0.0.1:0", REPLAY_STREAM_ID))
            {
                final String[] channel = {null};
                Await.until("port is known", () ->
                {
                    channel[0] = subscription.tryResolveChannelEndpointPort();
                    return null != channel[0];
                });
                archive.startReplay(
                    recording[0], recording[1], end - recording[1], channel[0], REPLAY_STREAM_ID);
                final long[] position = {recording[1]};
                Await.until(() -> "replay at " + position[0] + " of " + end, () ->
                {
                    while (subscription.poll(
                        (buffer, offset, length, header) ->
                        {
                            final byte[] event = new byte[length];
                            buffer.getBytes(offset, event);
                            events.add(event);
                            position[0] = header.position();
                        },
                        FRAGMENT_LIMIT) > 0)
                    {
                        archive.checkForErrorResponse();
                    }
                    return position[0] >= end;
                });
            }
        }
        return events;
    }
}
