package io.lockstep.client;

import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.sbe.client.AttributedCommandDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Records the commands that a client sends. Public for tests in other packages. */
public final class RecordedClient implements ClusterTransport
{
    private static final Pattern MESSAGE = Pattern.compile("<sbe:message name=\"(\\w+)\" id=\"(\\d+)\"");
    private static final Map<Integer, String> MESSAGE_NAMES = messageNames();
    private static final long NOW_NS = 1_700_000_000_000_000_000L;

    private DirectBuffer sent;

    private RecordedClient()
    {
    }

    /** The command that a request becomes, with all of its fields. The client's clock stands still. */
    public static String textOf(final ClusterCommand.Request request)
    {
        final DirectBuffer message = send(request);
        final boolean isAttributed =
            AttributedCommandDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(message, 0).templateId();
        return textOf(message, isAttributed ? AttributionEncoder.LENGTH : 0);
    }

    /** Who asks for a request, and why: what is sent before the command, with all of its fields. */
    public static String attributionOf(final ClusterCommand.Request request)
    {
        return textOf(send(request), 0);
    }

    private static DirectBuffer send(final ClusterCommand.Request request)
    {
        final ExchangeListener listener = (ExchangeListener)Proxy.newProxyInstance(
            RecordedClient.class.getClassLoader(), new Class<?>[]{ExchangeListener.class},
            (proxy, method, arguments) -> null);
        final RecordedClient recorded = new RecordedClient();
        request.sendTo(new ExchangeClient(
            new ExchangeClient.Context().listener(listener).epochNanoClock(() -> NOW_NS).maxInFlight(1),
            (receiver) -> recorded));
        return recorded.sent;
    }

    private static String textOf(final DirectBuffer message, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, offset);
        try
        {
            final Class<?> decoder = Class.forName(
                NewOrderDecoder.class.getPackageName() + '.' + MESSAGE_NAMES.get(header.templateId()) + "Decoder");
            return decoder.getMethod("wrapAndApplyHeader", DirectBuffer.class, int.class, MessageHeaderDecoder.class)
                .invoke(decoder.getConstructor().newInstance(), message, offset, header).toString();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static Map<Integer, String> messageNames()
    {
        try (InputStream schema = NewOrderDecoder.class.getResourceAsStream("/client-protocol.xml"))
        {
            return MESSAGE.matcher(new String(schema.readAllBytes(), StandardCharsets.UTF_8)).results().collect(
                Collectors.toMap((match) -> Integer.valueOf(match.group(2)), (match) -> match.group(1)));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public int poll(final long nowNs)
    {
        return 0;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        sent = new UnsafeBuffer(message);
        return OFFERED;
    }

    @Override
    public boolean isConnected()
    {
        return true;
    }

    @Override
    public void close()
    {
    }
}
