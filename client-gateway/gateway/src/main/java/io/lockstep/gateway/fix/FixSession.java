package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.report.ReportId;
import io.lockstep.gateway.security.ApiKey;
import io.netty.channel.Channel;

import java.net.InetAddress;

/** A logged-on session, as its application sees it. Confined to the channel's event loop, unless a method says so. */
public interface FixSession
{
    /** The window of the message limit. */
    int MESSAGE_WINDOW_SECONDS = 10;

    FixProfile profile();

    SessionKind kind();

    /** The key of the Logon. The session ends when it is revoked or changed. */
    ApiKey key();

    InetAddress address();

    /** The client's CompID. */
    String senderCompId();

    /** A UUID that no other connection has. */
    String id();

    FixMessage logon();

    Channel channel();

    /** The time by which this session's messages are judged, in microseconds since the epoch. */
    long nowUs();

    default FixWriter message(final String msgType)
    {
        return new FixWriter(profile(), msgType);
    }

    /** Sends a copy of the message, unless the session has ended. Callable from any thread. */
    void send(FixWriter message);

    /**
     * The last report to which the stored session has assigned a sequence number; null if this Logon starts a new
     * session.
     */
    ReportId lastReport();

    /**
     * Sets the id of the report that is sent next, so that the id is stored together with the message. Call it on the
     * event loop.
     */
    void onReport(long eventSeq, long orderId);

    /** Sends a Reject in Binance's profile, and a BusinessMessageReject in the plain one. Callable from any thread. */
    void reject(FixMessage message, ApiException error);

    /** Sends a Logout and ends the session. Callable from any thread. */
    void logout(String text);

    boolean isOpen();

    /** False while the client is behind with reading. */
    boolean isWritable();

    /** Continues with the messages that waited for {@link FixApplication#hasRoom()}. Callable from any thread. */
    void resume();

    /** The messages received in the current window. */
    long messageCount();

    /** The messages allowed in a window; 0 for no limit. */
    long maxMessages();
}
