package io.lockstep.settlement.cql;

import com.datastax.oss.driver.internal.core.protocol.ByteBufPrimitiveCodec;
import com.datastax.oss.driver.shaded.netty.buffer.ByteBuf;
import com.datastax.oss.driver.shaded.netty.buffer.Unpooled;
import com.datastax.oss.driver.shaded.netty.buffer.UnpooledByteBufAllocator;
import com.datastax.oss.protocol.internal.Compressor;
import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.FrameCodec;
import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.response.Error;
import org.agrona.CloseHelper;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

/**
 * A proxy for the CQL native protocol on loopback. It stands before one real Cassandra, and passes every request and
 * response through a {@link ScyllaDialect}. Like ScyllaDB it speaks protocol v4 only.
 */
public final class ScyllaProxy implements AutoCloseable
{
    private static final int VERSION = ProtocolConstants.Version.V4;
    private static final int HEADER_BYTES = 9;
    private static final int STREAM_OFFSET = 2;
    private static final int LENGTH_OFFSET = 5;
    private static final ByteBufPrimitiveCodec PRIMITIVES = new UnsetAwareCodec();
    private static final FrameCodec<ByteBuf> AS_SERVER = FrameCodec.defaultServer(PRIMITIVES, Compressor.none());
    private static final FrameCodec<ByteBuf> AS_CLIENT = FrameCodec.defaultClient(PRIMITIVES, Compressor.none());

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final int cassandraPort;
    private final ScyllaDialect dialect;

    /** The driver's codec reads an unset value as null, which would be forwarded as a tombstone. */
    private static final class UnsetAwareCodec extends ByteBufPrimitiveCodec
    {
        private static final int UNSET_LENGTH = -2;

        private UnsetAwareCodec()
        {
            super(new UnpooledByteBufAllocator(false));
        }

        @Override
        public ByteBuffer readBytes(final ByteBuf source)
        {
            final boolean isUnset = UNSET_LENGTH == source.getInt(source.readerIndex());
            final ByteBuffer value = super.readBytes(source);
            return isUnset ? ProtocolConstants.UNSET_VALUE : value;
        }
    }

    private interface Pump
    {
        void run() throws IOException;
    }

    /**
     * @param cassandra which must accept connections without TLS.
     * @param dialect   of this proxy.
     * @throws IOException when no port is free.
     */
    public ScyllaProxy(final CassandraProcess cassandra, final ScyllaDialect dialect) throws IOException
    {
        this.cassandraPort = Integer.parseInt(cassandra.contact().split(":")[1]);
        this.dialect = dialect;
        start(this::accept, listener);
    }

    public InetSocketAddress address()
    {
        return new InetSocketAddress("127.0.0.1", listener.getLocalPort());
    }

    public String contact()
    {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private static void start(final Pump pump, final AutoCloseable... resources)
    {
        final Thread thread = new Thread(() ->
        {
            try
            {
                pump.run();
            }
            catch (final IOException ignore)
            {
                // One side has closed.
            }
            finally
            {
                CloseHelper.quietCloseAll(resources);
            }
        }, "scylla-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() throws IOException
    {
        while (true)
        {
            final Socket client = listener.accept();
            sockets.add(client);
            final Socket server = new Socket(InetAddress.getLoopbackAddress(), cassandraPort);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            final Map<Integer, UnaryOperator<Message>> edits = new ConcurrentHashMap<>();
            start(() -> requests(client, server, edits), client, server);
            start(() -> responses(server, client, edits), client, server);
        }
    }

    private void requests(final Socket client, final Socket server, final Map<Integer, UnaryOperator<Message>> edits)
        throws IOException
    {
        while (true)
        {
            final byte[] bytes = read(client);
            final int streamId = ByteBuffer.wrap(bytes).getShort(STREAM_OFFSET);
            if (VERSION != bytes[0])
            {
                respond(client, streamId, new Error(ProtocolConstants.ErrorCode.PROTOCOL_ERROR,
                    "Invalid or unsupported protocol version: " + bytes[0]));
                continue;
            }
            final ScyllaDialect.Action action =
                dialect.onRequest(AS_SERVER.decode(Unpooled.wrappedBuffer(bytes)).message);
            if (action.message().isResponse)
            {
                respond(client, streamId, action.message());
            }
            else
            {
                edits.put(streamId, action.responseEdit());
                write(server, AS_CLIENT.encode(
                    Frame.forRequest(VERSION, streamId, false, Frame.NO_PAYLOAD, action.message())));
            }
        }
    }

    private void responses(final Socket server, final Socket client, final Map<Integer, UnaryOperator<Message>> edits)
        throws IOException
    {
        while (true)
        {
            final Frame frame = AS_CLIENT.decode(Unpooled.wrappedBuffer(read(server)));
            final UnaryOperator<Message> edit = edits.remove(frame.streamId);
            respond(client, frame.streamId, null == edit ? frame.message : edit.apply(frame.message));
        }
    }

    private static void respond(final Socket client, final int streamId, final Message message) throws IOException
    {
        write(client, AS_SERVER.encode(
            Frame.forResponse(VERSION, streamId, null, Frame.NO_PAYLOAD, List.of(), message)));
    }

    private static byte[] read(final Socket socket) throws IOException
    {
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        final byte[] header = new byte[HEADER_BYTES];
        in.readFully(header);
        final byte[] frame = Arrays.copyOf(header, HEADER_BYTES + ByteBuffer.wrap(header).getInt(LENGTH_OFFSET));
        in.readFully(frame, HEADER_BYTES, frame.length - HEADER_BYTES);
        return frame;
    }

    private static void write(final Socket socket, final ByteBuf frame) throws IOException
    {
        synchronized (socket)
        {
            frame.readBytes(socket.getOutputStream(), frame.readableBytes());
        }
        frame.release();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(listener);
        CloseHelper.quietCloseAll(sockets);
    }
}
