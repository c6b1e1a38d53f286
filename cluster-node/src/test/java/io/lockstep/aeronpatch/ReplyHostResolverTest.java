package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;
import io.aeron.Image;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.driver.DefaultNameResolver;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.net.AsyncNameResolver;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(30)
class ReplyHostResolverTest
{
    private static final String UDP = "aeron:udp?endpoint=";
    /** More requests than any limit of all senders admits. */
    private static final int FLOOD = 5_000;
    private static final Map<String, String> ADDRESS_BY_NAME =
        Map.of("firm.test", "127.0.0.2", "slow.test", "127.0.0.3", "node.test", "127.0.0.4", "six.test", "fd00::5");

    private final CompletableFuture<Void> slowAnswer = new CompletableFuture<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private final MemberAddressTracker members =
        new MemberAddressTracker(List.of("node.test"), new AsyncNameResolver(this::lookUp));
    private final Image sender = imageFrom("10.0.0.1:1");
    private final List<String> forwarded = new ArrayList<>();
    private final ReplyHostResolver resolver = new ReplyHostResolver(members, wakeUps::release);

    @AfterEach
    void endLookups()
    {
        slowAnswer.complete(null);
    }

    @ParameterizedTest
    @CsvSource({
        "endpoint=firm.test:1, endpoint=firm.test:1",
        "endpoint=unknown.test:1, endpoint=unknown.test.invalid:1",
        "endpoint=10.0.0.256:1, endpoint=10.0.0.256.invalid:1",
        "endpoint=firm.test:1|control=node.test:2|mtu=1k, endpoint=firm.test:1|control=node.test:2|mtu=1k",
        "endpoint=a/b.test:1|control=unknown.test:2, endpoint=a/b.test.invalid:1|control=unknown.test.invalid:2",
        "endpoint={unknown.test:1, endpoint={unknown.test.invalid:1",
        "endpoint=[abc%x:y]:1, endpoint=[abc%x:y].invalid:1",
        "interface=node.test/8, interface=127.0.0.4/8",
        "endpoint=firm.test:1|interface=firm.test:2, endpoint=firm.test:1|interface=127.0.0.2:2",
        "interface=six.test:2/64, interface=[fd00:0:0:0:0:0:0:5]:2/64",
        "interface=10.0.0.1/unknown.test/8, interface={10.0.0.1/unknown.test.invalid}",
        "interface=unknown.test:x:1, interface={unknown.test:x.invalid}",
        "interface=unknown.test:2/8, interface={unknown.test.invalid}"})
    void shouldForwardAChannelAfterItsLookups(final String asked, final String granted) throws InterruptedException
    {
        submit("aeron:udp?" + asked, 0);
        assertEquals(List.of(), forwarded);
        awaitLookups(1);

        assertEquals(
            List.of(ChannelUri.parse("aeron:udp?" + granted)), forwarded.stream().map(ChannelUri::parse).toList());
    }

    @Test
    void shouldLookUpTheNameThatAeronGetsForOtherBytesThanAscii()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final SessionConnectRequestEncoder encoder = new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).putResponseChannel(new byte[]{'a', -23}, 0, 2);

        assertEquals("a?", new ReplyChannelRequest(buffer, 0, encoder.limit()).channel());
    }

    @Test
    void shouldNotDelayTheEndpointOfAMember()
    {
        submit("aeron:udp?interface=node.test", 0);
        submit(UDP + "node.test:1", 0);

        assertEquals(List.of(UDP + "node.test:1"), forwarded);
    }

    @ParameterizedTest
    @ValueSource(strings = {UDP + "10.0.0.1:1", UDP + "[::1]:1", "aeron:udp?interface=fd00::1:0/64",
        "aeron:udp?interface=[fd00::1]/64", "aeron:udp?interface=10.0.0.1:2/8",
        "aeron:udp?interface={lo}", "aeron:ipc", "no URI"})
    void shouldForwardAtOnceWhatNeedsNoLookup(final String channel)
    {
        submit(channel, 0);

        assertEquals(List.of(channel), forwarded);
    }

    @Test
    void shouldLetOtherNamesPassASlowOne() throws InterruptedException
    {
        submit(UDP + "slow.test:1", 0);
        submit(UDP + "firm.test:1", 0);
        awaitLookups(1);
        slowAnswer.complete(null);
        awaitLookups(1);

        assertEquals(List.of(UDP + "firm.test:1", UDP + "slow.test:1"), forwarded);
    }

    @Test
    void shouldCacheTheAddressForTheDriver() throws InterruptedException
    {
        submit(UDP + "firm.test:1", 0);
        awaitLookups(1);

        assertEquals("127.0.0.2", members.clients().get("firm.test").getHostAddress());
    }

    @Test
    void shouldDropTheRequestOfAClosedImage() throws InterruptedException, ReflectiveOperationException
    {
        submit(UDP + "firm.test:1", 0);
        Reflection.field(Image.class, "isClosed").set(sender, true);
        awaitLookups(1);

        assertEquals(List.of(), forwarded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.9", "fd00:0:0:0:0:0:0:9"})
    void shouldServeAFirmWhileAnotherSenderAsksForManySlowNames(final String address)
    {
        for (int i = 0; i < FLOOD; i++)
        {
            submit(imageFrom(address + ":" + (i + 1)), UDP + i + ".slow.test:1", 0);
        }

        assertEquals(UDP + "firm.test:1", logOn(sender, "firm.test"));
    }

    @Test
    void shouldServeAFirmWhileAnotherSenderFillsItsShareOfTheHeap()
    {
        final Image other = imageFrom("10.0.0.9:1");
        for (int i = 0; i < FLOOD; i++)
        {
            submit(other, UDP + "slow.test:1", 16 * 1024);
        }
        for (int i = 0; i < FLOOD; i++)
        {
            submit(other, UDP + "slow.test:1", 0);
        }
        final int waiting = 2 * FLOOD - forwarded.size();
        assertTrue(waiting < FLOOD / 2, waiting + " requests wait");

        assertEquals(UDP + "firm.test:1", logOn(sender, "firm.test"));
        slowAnswer.complete(null);
        awaitForwarded(UDP + "slow.test:1", waiting);
        assertEquals(UDP + "firm.test:1", logOn(other, "firm.test"));
    }

    /** The driver would wait for a name that is not cached, and all other requests with it. */
    @Test
    void shouldCacheEachNameThatItForwardsWhileAnotherSenderAsksForManyNames()
    {
        final Image other = imageFrom("10.0.0.9:1");
        for (int i = 0; i < FLOOD; i++)
        {
            final String name = i + ".firm.test";
            assertEquals(logOn(other, name).contains(".invalid"), null == members.clients().get(name), name);
        }

        assertEquals(UDP + "firm.test:1", logOn(sender, "firm.test"));
        assertEquals("127.0.0.2", members.clients().get("firm.test").getHostAddress());
    }

    @Test
    void shouldLogOnManySessionsOfOneHostWithOneSlowName()
    {
        for (int i = 0; i < 200; i++)
        {
            submit(imageFrom("10.0.0.1:" + (i + 1)), UDP + "slow.test:1", 256);
        }
        assertEquals(List.of(), forwarded);

        slowAnswer.complete(null);

        awaitForwarded(UDP + "slow.test:1", 200);
    }

    /** Returns the channel that Aeron gets. */
    private String logOn(final Image image, final String name)
    {
        forwarded.clear();
        submit(image, UDP + name + ":1", 0);
        while (forwarded.stream().noneMatch((channel) -> channel.startsWith(UDP + name)))
        {
            assertDoesNotThrow(() -> awaitLookups(1));
        }
        return forwarded.stream().filter((channel) -> channel.startsWith(UDP + name)).findAny().orElseThrow();
    }

    private void awaitForwarded(final String channel, final int count)
    {
        while (Collections.frequency(forwarded, channel) < count)
        {
            assertDoesNotThrow(() -> awaitLookups(1));
        }
    }

    private static Image imageFrom(final String source)
    {
        final Image image = (Image)UnsafeApi.allocateInstance(Image.class);
        assertDoesNotThrow(() -> Reflection.field(Image.class, "sourceIdentity").set(image, source));
        return image;
    }

    private void submit(final String channel, final int credentialsLength)
    {
        submit(sender, channel, credentialsLength);
    }

    private void submit(final Image image, final String channel, final int credentialsLength)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).responseChannel(channel)
            .putEncodedCredentials(new byte[credentialsLength], 0, credentialsLength).encodedLength();
        final Header header =
            new Header(0, 0, image).buffer(new UnsafeBuffer(new byte[DataHeaderFlyweight.HEADER_LENGTH]));

        resolver.submit(buffer, 0, length, header, (request, offset, requestLength, frame) ->
        {
            assertSame(image, frame.context());
            forwarded.add(new SessionConnectRequestDecoder()
                .wrapAndApplyHeader(request, offset, new MessageHeaderDecoder()).responseChannel());
        });

        // Aeron reuses both.
        buffer.setMemory(0, length, (byte)0);
        header.context(null);
    }

    private void awaitLookups(final int count) throws InterruptedException
    {
        wakeUps.acquire(count);
        resolver.run();
    }

    private InetAddress lookUp(final String name)
    {
        if (name.endsWith("slow.test"))
        {
            slowAnswer.join();
        }
        final String address = ADDRESS_BY_NAME.get(name.replaceFirst("^\\d+\\.", ""));
        return null == address ? null : DefaultNameResolver.INSTANCE.resolve(address, "", false);
    }
}
