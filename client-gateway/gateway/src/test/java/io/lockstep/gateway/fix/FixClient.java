package io.lockstep.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.testing.Await;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldMap;
import quickfix.InvalidMessage;
import quickfix.Log;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SessionStateListener;
import quickfix.SocketInitiator;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A QuickFIX/J session with validation on. The plain profile runs on QuickFIX/J's stock dictionary. A test fails if the
 * gateway sends a message that {@link Dictionaries} or the engine rejects.
 */
public final class FixClient implements AutoCloseable
{
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final long TIMEOUT_SECONDS = 60;

    private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final FixProfile profile;
    private final FixKey key;
    private final List<String> logonFields;
    private final SessionID id;
    private final SocketInitiator initiator;
    private volatile boolean hasFilledGap;

    private final class Callbacks extends ApplicationAdapter implements Log
    {
        @Override
        public void onCreate(final SessionID sessionId)
        {
            Session.lookupSession(sessionId).addStateListener(new SessionStateListener()
            {
                @Override
                public void onConnect()
                {
                    tick();
                }
            });
        }

        @Override
        public void toAdmin(final Message message, final SessionID sessionId)
        {
            if ("A".equals(get(message, Tags.MSG_TYPE)))
            {
                completeLogon(message);
            }
            else if ("3".equals(get(message, Tags.MSG_TYPE)))
            {
                faults.add("QuickFIX/J rejects: " + text(message));
            }
        }

        @Override
        public void onIncoming(final String text)
        {
            try
            {
                final Message message = Dictionaries.validate(profile, text);
                final String type = get(message, Tags.MSG_TYPE);
                if (!"1".equals(type) && (!"0".equals(type) || message.isSetField(Tags.TEST_REQ_ID)))
                {
                    received.add(message);
                }
            }
            catch (final AssertionError ex)
            {
                faults.add(ex.getMessage());
                received.add(new Message());
            }
        }

        @Override
        public void onOutgoing(final String text)
        {
            hasFilledGap |= text.contains("\u000135=4\u0001");
        }

        @Override
        public void onEvent(final String text)
        {
        }

        @Override
        public void onErrorEvent(final String text)
        {
        }

        @Override
        public void clear()
        {
        }
    }

    private FixClient(
        final int port,
        final FixProfile profile,
        final FixKey key,
        final Map<String, String> overrides,
        final List<String> logonFields) throws ConfigError
    {
        this.profile = profile;
        this.key = key;
        this.logonFields = logonFields;
        id = new SessionID("FIX.4.4", "QF" + COUNT.incrementAndGet(), profile.compId());
        final SessionSettings settings = new SessionSettings();
        Map.of(
            "ConnectionType", "initiator", "SocketConnectHost", "127.0.0.1", "SocketConnectPort", "" + port,
            "HeartBtInt", "30", "NonStopSession", "Y", "ResetOnLogon", "Y", "ReconnectInterval", "3600",
            "LogonTimeout", "" + TIMEOUT_SECONDS,
            "DataDictionary", FixProfile.PLAIN == profile ? Dictionaries.STOCK_PATH : Dictionaries.pathOf(profile))
            .forEach((name, value) -> settings.setString(id, name, value));
        overrides.forEach((name, value) -> settings.setString(id, name, value));
        final Callbacks callbacks = new Callbacks();
        initiator = new SocketInitiator(
            callbacks, new MemoryStoreFactory(), settings, (sessionId) -> callbacks, new DefaultMessageFactory());
    }

    /** Returns once the session is logged on. The fields, such as {@code 8013=Y}, are added to the Logon. */
    public static FixClient logOn(final int port, final FixProfile profile, final FixKey key, final String... fields)
    {
        return logOn(port, profile, key, Map.of(), fields);
    }

    /** {@code settings} are QuickFIX/J's. */
    public static FixClient logOn(
        final int port,
        final FixProfile profile,
        final FixKey key,
        final Map<String, String> settings,
        final String... fields)
    {
        FixClient client = null;
        try
        {
            client = new FixClient(port, profile, key, settings, List.of(fields));
            client.initiator.start();
            client.next("A");
            Await.until("QuickFIX/J has taken the Logon", client.session()::isLoggedOn);
            return client;
        }
        catch (final ConfigError | AssertionError ex)
        {
            if (null != client)
            {
                client.initiator.stop(true);
            }
            throw new AssertionError(ex.getMessage(), ex);
        }
    }

    /** A field of a message, of its header or of a group's entry; null if it is absent. */
    public static String get(final FieldMap fields, final int tag)
    {
        return fields.getOptionalString(tag)
            .orElseGet(() -> fields instanceof Message message ? get(message.getHeader(), tag) : null);
    }

    /** Asserts fields given as {@code tag=value}. */
    public static <T extends FieldMap> T assertFields(final T fields, final String... expected)
    {
        for (final String field : expected)
        {
            final String tag = field.substring(0, field.indexOf('='));
            assertEquals(field, tag + '=' + get(fields, Integer.parseInt(tag)), () -> text(fields));
        }
        return fields;
    }

    /** The message with a bar for each SOH. */
    public static String text(final FieldMap message)
    {
        return message.toString().replace('\u0001', '|');
    }

    /** Sends fields given as {@code tag=value}, groups in the order of the wire. One text may join several by bars. */
    public void send(final String type, final String... fields)
    {
        final String text = "8=FIX.4.4|9=0|35=" + type + '|' + String.join("|", fields) + "|10=000|";
        try
        {
            final Message message = new Message(
                text.replace("||", "|").replace('|', '\u0001'), Dictionaries.of(profile), false);
            assertTrue(session().send(message), () -> "the session has ended; it received " + received);
        }
        catch (final InvalidMessage ex)
        {
            throw new AssertionError(text, ex);
        }
    }

    /** Waits for the next message, skipping TestRequests and unsolicited Heartbeats. */
    public Message next()
    {
        try
        {
            final Message message = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertEquals(List.of(), faults);
            assertNotNull(message, "no message has come");
            return message;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new AssertionError(ex);
        }
    }

    /** The next message, which must have this type and these fields. */
    public Message next(final String type, final String... fields)
    {
        return assertFields(assertFields(next(), "35=" + type), fields);
    }

    /** Asserts that nothing comes before the answer to a TestRequest. */
    public void assertQuiet()
    {
        send("1", "112=quiet");
        next("0", "112=quiet");
    }

    void skipSeqNums(final int count)
    {
        try
        {
            session().setNextSenderMsgSeqNum(session().getExpectedSenderNum() + count);
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    boolean hasFilledGap()
    {
        return hasFilledGap;
    }

    public Session session()
    {
        return Session.lookupSession(id);
    }

    /** Sends a Logout, and waits for the gateway's. */
    public void logOut()
    {
        session().generateLogout();
        next("5");
    }

    /** Drops the connection without a Logout. */
    @Override
    public void close()
    {
        initiator.stop(true);
        assertEquals(List.of(), faults);
    }

    /** The engine's own timer would send the Logon up to a second later. */
    private void tick()
    {
        try
        {
            session().next();
        }
        catch (final IOException ex)
        {
            faults.add(ex.toString());
        }
    }

    private void completeLogon(final Message logon)
    {
        logon.setString(Tags.USERNAME, key.apiKey());
        if (null == key.pair())
        {
            logon.setString(Tags.PASSWORD, key.secret());
        }
        else
        {
            final String signature = key.sign(
                id.getSenderCompID(), id.getTargetCompID(), get(logon, Tags.MSG_SEQ_NUM),
                get(logon, Tags.SENDING_TIME));
            // A busy machine may take longer than the default window.
            logon.getHeader().setInt(Tags.RECV_WINDOW, 60_000);
            logon.setInt(95, signature.length());
            logon.setString(Tags.RAW_DATA, signature);
        }
        if (FixProfile.BINANCE == profile)
        {
            logon.setInt(Tags.MESSAGE_HANDLING, 2);
        }
        logonFields.stream().map((field) -> field.split("=", 2))
            .forEach((field) -> logon.setString(Integer.parseInt(field[0]), field[1]));
    }
}
