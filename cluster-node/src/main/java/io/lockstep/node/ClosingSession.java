package io.lockstep.node;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.Header;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.RestoreToken;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The session in which a restore closes the exchange on an {@link IsolatedNode}. Each command blocks. */
final class ClosingSession implements AutoCloseable
{
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final IsolatedNode node;
    private final AeronCluster cluster;
    private RejectCode result;

    ClosingSession(final IsolatedNode node)
    {
        this.node = node;
        cluster = node.connect(this::onMessage);
    }

    void setFeatureLevel(final int level)
    {
        send("SetFeatureLevel", new SetFeatureLevelEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(1).featureLevel(level).limit());
    }

    void closeExchange(final String restoreId, final long idFloor)
    {
        final String user = System.getProperty("user.name").replaceAll("[^ -~]", "?");
        final int offset = new AttributedCommandEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(2)
            .requestedBy(user.substring(0, Math.min(user.length(), AttributedCommandEncoder.requestedByLength())))
            .reason("restore " + restoreId).limit();
        send("CloseExchange", new CloseExchangeEncoder().wrapAndApplyHeader(buffer, offset, header)
            .correlationId(2).reason(ClosureReason.RESTORE).idFloor(idFloor).limit());
    }

    void beginEpoch(final Path tokenFile)
    {
        final RestoreToken token = RestoreToken.random();
        DurableFiles.writeSecret(tokenFile, token.text().getBytes(StandardCharsets.US_ASCII));
        send("BeginEpoch", new BeginEpochEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(3).tokenDigest(token.digest()).limit());
    }

    private void send(final String command, final int length)
    {
        result = null;
        node.await("room for " + command, () -> cluster.offer(buffer, 0, length) > 0);
        node.await("the result of " + command, () ->
        {
            cluster.pollEgress();
            if (cluster.isClosed())
            {
                throw new IllegalStateException("the session closed before the result of " + command);
            }
            return null != result;
        });
        if (RejectCode.NONE != result)
        {
            throw new IllegalStateException(command + " was rejected with " + result);
        }
    }

    private void onMessage(
        final long sessionId, final long timestamp, final DirectBuffer reply, final int offset, final int length,
        final Header frame)
    {
        final MessageHeaderDecoder replyHeader = new MessageHeaderDecoder();
        if (CommandResultDecoder.TEMPLATE_ID == replyHeader.wrap(reply, offset).templateId())
        {
            result = new CommandResultDecoder().wrapAndApplyHeader(reply, offset, replyHeader).code();
        }
    }

    @Override
    public void close()
    {
        cluster.close();
    }
}
