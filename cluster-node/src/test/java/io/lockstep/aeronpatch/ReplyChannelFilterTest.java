package io.lockstep.aeronpatch;

import io.aeron.ChannelUri;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestDecoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ReplyChannelFilterTest
{
    private final ReplyChannelFilter filter = new ReplyChannelFilter("0=h:2");

    @ParameterizedTest
    @CsvSource({
        "udp?endpoint=h:1|term-length=64k|mtu=64|linger=0, udp?endpoint=h:1|mtu=544|linger=0",
        "udp?mtu=8k|channel-snd-ts-offset=reserved, udp?mtu=8k|channel-snd-ts-offset=reserved",
        "udp?endpoint=h:1|mtu=1000|channel-snd-ts-offset=-32, udp?endpoint=h:1",
        "udp?endpoint=h:1|mtu=64k, udp?endpoint=h:1",
        "udp?endpoint=h:1|term-length=2m|sparse=false, udp?endpoint=h:1",
        "udp?endpoint=h:1|linger=long, udp?endpoint=h:1",
        "udp?endpoint=h:1|linger=6s|so-sndbuf=1g|pub-wnd=1m|init-term-id=1, udp?endpoint=h:1",
        "'udp?endpoint=h:1|tags=1,2|session-id=tag:2', udp?endpoint=h:1",
        "udp?control=h:1|control-mode=dynamic|session-id=7, udp?control=h:1|control-mode=dynamic|session-id=7",
        "ipc?term-length=1g, ipc"})
    void shouldKeepOnlyWhatAddressesTheClient(final String asked, final String granted)
    {
        assertEquals(ChannelUri.parse("aeron:" + granted), ChannelUri.parse(filter.filter("aeron:" + asked)));
    }

    @Test
    void shouldKeepTheOtherFieldsOfARequest()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(buffer, 32, new MessageHeaderEncoder()).correlationId(7)
            .responseChannel("aeron:udp?endpoint=h:1|sparse=false")
            .putEncodedCredentials(new byte[3], 0, 3).clientInfo("firm").encodedLength();

        final SessionConnectRequestDecoder request = new SessionConnectRequestDecoder()
            .wrapAndApplyHeader(filter.filterRequest(buffer, 32, length), 0, new MessageHeaderDecoder());

        assertEquals(List.of(7L, "aeron:udp?endpoint=h:1", 3, "firm"), List.of(
            request.correlationId(), request.responseChannel(), request.skipEncodedCredentials(),
            request.clientInfo()));
    }
}
