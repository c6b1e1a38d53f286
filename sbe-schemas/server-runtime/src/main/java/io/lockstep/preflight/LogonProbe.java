package io.lockstep.preflight;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.AuthConnectRequestEncoder;
import io.aeron.archive.codecs.ChallengeDecoder;
import io.aeron.archive.codecs.ChallengeResponseEncoder;
import io.aeron.archive.codecs.CloseSessionRequestEncoder;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.archive.codecs.ControlResponseDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.MessageHeaderEncoder;
import io.aeron.security.CredentialsSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Logs on to a node's archive, and off again. The archive answers on a reply port from a socket of its own, as for
 * every response and replay. So one logon tests both the firewall and the key, against a node of any release.
 */
final class LogonProbe
{
    enum Result
    {
        /** Nothing arrived on the reply port. */
        NO_REPLY,
        /** The reply port works, but the logon did not finish in time. */
        UNFINISHED,
        REJECTED,
        ACCEPTED
    }

    private static final long NO_SESSION = -1;

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[ControlStreams.MAX_MESSAGE_BYTES]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final long correlationId = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
    private final CredentialsSupplier credentials;
    private final ControlStreams streams;
    private long controlSessionId = NO_SESSION;
    private Result result;

    private LogonProbe(final ControlStreams streams, final CredentialsSupplier credentials)
    {
        this.streams = streams;
        this.credentials = credentials;
    }

    /** @param replyAddress must be free. */
    static Result run(
        final InetSocketAddress archive, final InetSocketAddress replyAddress, final CredentialsSupplier credentials,
        final int timeoutMs) throws IOException
    {
        try (ControlStreams streams = new ControlStreams(archive, replyAddress))
        {
            return new LogonProbe(streams, credentials).logOn(timeoutMs);
        }
    }

    private Result logOn(final int timeoutMs) throws IOException
    {
        final byte[] name = credentials.encodedCredentials();
        streams.offer(request, new AuthConnectRequestEncoder().wrapAndApplyHeader(request, 0, header)
            .correlationId(correlationId)
            .responseStreamId(streams.replyStreamId())
            .version(AeronArchive.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(streams.replyChannel())
            .putEncodedCredentials(name, 0, name.length)
            .clientInfo("preflight").limit());
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (null == result && deadlineNs - System.nanoTime() > 0)
        {
            streams.poll(this::onMessage);
        }
        if (NO_SESSION != controlSessionId)
        {
            streams.offer(request, new CloseSessionRequestEncoder().wrapAndApplyHeader(request, 0, header)
                .controlSessionId(controlSessionId).limit());
        }
        return null != result ? result : streams.hasReply() ? Result.UNFINISHED : Result.NO_REPLY;
    }

    private void onMessage(final DirectBuffer message)
    {
        final MessageHeaderDecoder type = new MessageHeaderDecoder().wrap(message, 0);
        if (ChallengeDecoder.TEMPLATE_ID == type.templateId() && NO_SESSION == controlSessionId)
        {
            final ChallengeDecoder challenge = new ChallengeDecoder().wrapAndApplyHeader(message, 0, type);
            final int length = challenge.encodedChallengeLength();
            if (correlationId == challenge.correlationId() && length >= 0 && length < message.capacity())
            {
                controlSessionId = challenge.controlSessionId();
                final byte[] nonce = new byte[length];
                challenge.getEncodedChallenge(nonce, 0, length);
                final byte[] answer = credentials.onChallenge(nonce);
                streams.offer(request, new ChallengeResponseEncoder().wrapAndApplyHeader(request, 0, header)
                    .controlSessionId(controlSessionId)
                    .correlationId(correlationId)
                    .putEncodedCredentials(answer, 0, answer.length).limit());
            }
        }
        else if (ControlResponseDecoder.TEMPLATE_ID == type.templateId())
        {
            final ControlResponseDecoder response = new ControlResponseDecoder().wrapAndApplyHeader(message, 0, type);
            if (correlationId == response.correlationId())
            {
                controlSessionId = response.controlSessionId();
                result = ControlResponseCode.OK == response.code() ? Result.ACCEPTED : Result.REJECTED;
            }
        }
    }
}
