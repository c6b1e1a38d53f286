package io.lockstep.settlement.released;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.sbe.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import static io.aeron.logbuffer.FrameDescriptor.UNFRAGMENTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/**
 * A consumer of the event stream, as the manual describes it. It is loaded with the jars of a release, so it uses only
 * what release 0.5.0 had. Returns the balances that the legs add up to.
 */
public final class StreamConsumer implements Function<List<byte[]>, Map<List<Long>, List<Long>>>
{
    private final EventView view = new EventView();
    private final Map<Integer, Method> decoders = new HashMap<>();
    private final Map<List<Long>, List<Long>> balances = new HashMap<>();

    @Override
    public Map<List<Long>, List<Long>> apply(final List<byte[]> events)
    {
        try
        {
            findDecoders();
            read(events);
        }
        catch (final ReflectiveOperationException ex)
        {
            LangUtil.rethrowUnchecked(ex);
        }
        return balances;
    }

    private void findDecoders() throws ReflectiveOperationException
    {
        for (final Method method : EventView.class.getMethods())
        {
            if (method.getReturnType().getName().matches("io\\.lockstep\\.sbe\\.event\\.(?!EventHeader).*"))
            {
                decoders.put(method.getReturnType().getField("TEMPLATE_ID").getInt(null), method);
            }
        }
    }

    private void read(final List<byte[]> events) throws ReflectiveOperationException
    {
        // EventTail checks each frame with this class.
        final Class<?> type = Class.forName("io.lockstep.client.ChainVerifier");
        final Constructor<?> constructor = type.getDeclaredConstructor(Checkpoint.class, long.class);
        final Method verify =
            type.getDeclaredMethod("verify", DirectBuffer.class, int.class, int.class, long.class, byte.class);
        final Method accept = type.getDeclaredMethod("accept");
        final Method chainHash = type.getDeclaredMethod("chainHash");
        List.of(constructor, verify, accept, chainHash).forEach((member) -> member.setAccessible(true));
        final Object verifier = constructor.newInstance(new Checkpoint(0, 0, 0), 0L);

        final int offset = EventStream.FRAME_HEADER_LENGTH;
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventStream.MTU_LENGTH]);
        long position = 0;
        for (final byte[] event : events)
        {
            frame.putBytes(offset, event);
            position = EventStream.positionAfter(position, event.length);
            assertNull(verify.invoke(verifier, frame, offset, event.length, position, UNFRAGMENTED));
            accept.invoke(verifier);

            // A record of engine.outputs has exactly the event's bytes as its value.
            view.wrap(new UnsafeBuffer(event), 0);
            addLegs();
            if (decoders.containsKey(view.templateId()))
            {
                final Object decoder = decoders.get(view.templateId()).invoke(view);
                assertEquals(chainHash.invoke(verifier), decoder.getClass().getMethod("chainHash").invoke(decoder));
            }
        }
    }

    private void addLegs()
    {
        LedgerLegs.forEach(view, (leg) ->
        {
            final List<Long> key = List.of(leg.accountId(), (long)leg.assetId());
            final List<Long> before = balances.getOrDefault(key, List.of(0L, 0L, 0L));
            balances.put(
                key, List.of(before.get(0) + leg.availableDelta(), before.get(1) + leg.heldDelta(), before.get(2) + 1));
        });
    }
}
