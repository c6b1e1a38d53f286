package io.lockstep.node.security;

import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.ReplayTokenRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.security.AuthorisationService;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;

/** Authorises archive requests. Nodes have full access. Readers of events may only list and replay recordings. */
public enum ArchiveAuthorisation implements AuthorisationService
{
    INSTANCE;

    @Override
    public boolean isAuthorised(
        final int protocolId, final int actionId, final Object type, final byte[] encodedPrincipal)
    {
        final Principal principal = Principal.decode(encodedPrincipal);
        return principal.has(Role.NODE) ||
            (principal.hasAny(Role.BRIDGE.bit | Role.GATEWAY.bit | Role.EVENT_READER.bit) && isReading(actionId));
    }

    public static boolean isNode(final byte[] encodedPrincipal)
    {
        return Principal.decode(encodedPrincipal).has(Role.NODE);
    }

    private static boolean isReading(final int actionId)
    {
        switch (actionId)
        {
            case ListRecordingsRequestDecoder.TEMPLATE_ID:
            case ListRecordingsForUriRequestDecoder.TEMPLATE_ID:
            case ListRecordingRequestDecoder.TEMPLATE_ID:
            case FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID:
            case RecordingPositionRequestDecoder.TEMPLATE_ID:
            case MaxRecordedPositionRequestDecoder.TEMPLATE_ID:
            case StartPositionRequestDecoder.TEMPLATE_ID:
            case StopPositionRequestDecoder.TEMPLATE_ID:
            case ReplayRequestDecoder.TEMPLATE_ID:
            case BoundedReplayRequestDecoder.TEMPLATE_ID:
            case ReplayTokenRequestDecoder.TEMPLATE_ID:
            case StopReplayRequestDecoder.TEMPLATE_ID:
            case KeepAliveRequestDecoder.TEMPLATE_ID:
            case ArchiveIdRequestDecoder.TEMPLATE_ID:
                return true;

            default:
                return false;
        }
    }
}
