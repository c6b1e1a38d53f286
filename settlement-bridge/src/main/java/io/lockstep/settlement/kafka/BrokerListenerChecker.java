package io.lockstep.settlement.kafka;

import io.lockstep.settings.StoreCredentials;
import io.lockstep.settlement.sink.ListenerProbe;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.StoreUnfitException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

import javax.net.ssl.SSLSocketFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Finds out whether brokers that seem down only expect another security protocol. Stateless. */
final class BrokerListenerChecker
{
    private static final int CORRELATION_ID = 0x4c53_5450;
    private static final int REQUEST_LENGTH = 12;

    private BrokerListenerChecker()
    {
    }

    /** @throws StoreUnfitException naming the key that differs from a broker's listener. */
    static void requireSameProtocol(final SettlementConfiguration configuration)
    {
        final StoreCredentials access = configuration.kafkaAccess();
        final SSLSocketFactory tls = access.isEncrypted() ? access.sslContext().getSocketFactory() : null;
        for (final InetSocketAddress broker : configuration.kafkaBrokers())
        {
            final Errors answer = handshake(broker, tls);
            final String name = ListenerProbe.nameOf(broker);
            if (Errors.UNSUPPORTED_SASL_MECHANISM == answer && null == access.login())
            {
                throw new StoreUnfitException(name + " expects a password; set kafka.key.file");
            }
            if (null == answer && null == tls)
            {
                ListenerProbe.requirePlain(broker, "kafka.tls");
            }
            if (null == answer && null != tls && null != handshake(broker, null))
            {
                throw new StoreUnfitException(name + " has no TLS; set kafka.bootstrap to a listener that has");
            }
        }
    }

    /**
     * Sends a SaslHandshake with an empty mechanism. Only a SASL listener answers UNSUPPORTED_SASL_MECHANISM.
     *
     * @return null if no broker answers.
     */
    private static Errors handshake(final InetSocketAddress broker, final SSLSocketFactory tls)
    {
        try (Socket socket = ListenerProbe.connect(broker, tls))
        {
            // The zeros at the end are an empty client id and an empty mechanism.
            socket.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + REQUEST_LENGTH).putInt(REQUEST_LENGTH)
                .putShort(ApiKeys.SASL_HANDSHAKE.id).putShort((short)1).putInt(CORRELATION_ID).array());
            final DataInputStream response = new DataInputStream(socket.getInputStream());
            response.skipNBytes(Integer.BYTES);
            return CORRELATION_ID == response.readInt() ? Errors.forCode(response.readShort()) : null;
        }
        catch (final IOException ex)
        {
            return null;
        }
    }
}
