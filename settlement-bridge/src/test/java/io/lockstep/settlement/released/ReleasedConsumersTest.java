package io.lockstep.settlement.released;

import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.UnknownEventException;
import io.lockstep.projection.AuditEvent;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import io.lockstep.sbe.order.OrderFieldsCodec;
import io.lockstep.service.OracleStream;
import io.lockstep.service.RandomExchange;
import io.lockstep.service.RestoredStream;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Consumers of the event stream, with the unchanged classes of their release, read what today's node records. */
class ReleasedConsumersTest
{
    private static final String RELEASE_0_5 = "089c10d9";
    private static final String RELEASE_0_6 = "e7cff65d";
    private static final String RELEASE_0_7 = "f9d01ff7";
    private static final int LAST_LEVEL_FOR_0_5 = 5;
    private static final int COMMANDS = 6_000;
    private static final List<OracleStream> LATEST = List.of(
        OracleStream.of(1, COMMANDS, FeatureLevel.LATEST, false),
        OracleStream.of(2, COMMANDS / 2, FeatureLevel.LATEST, true));

    @Test
    void shouldCoverEveryEventOfTheSchema()
    {
        // EventDispatcherTest proves that every template of the schema has a type.
        final Set<EventType> missing = EnumSet.complementOf(EnumSet.of(EventType.SKIPPABLE));
        LATEST.forEach((stream) -> stream.events()
            .forEach((event) -> missing.remove(new EventView().wrap(new UnsafeBuffer(event), 0).type())));

        assertEquals(Set.of(), missing);
    }

    @Test
    void shouldCoverEveryOrderFieldInAnEventThatTheNodeExtended()
    {
        final Set<OrderField> missing = EnumSet.allOf(OrderField.class);
        LATEST.stream().flatMap((stream) -> stream.events().stream())
            .map((event) -> new EventView().wrap(new UnsafeBuffer(event), 0))
            .filter((view) -> EventType.ORDER_OPTIONS_SET == view.type() && null != view.options().fields())
            .forEach((view) -> missing.removeIf(OrderFieldsCodec.get(view.options(), new OrderFieldValues())::has));

        assertEquals(Set.of(), missing);
    }

    @Test
    void shouldGiveTheReleasesTheModelsBalancesAtTheLatestLevelEvenIfEveryEventIsExtended() throws Exception
    {
        for (final OracleStream stream : LATEST)
        {
            final Object projected = projectWithoutAppendedFields(stream.events());
            final Object projectedWithFields = new ProjectionConsumer().apply(stream.events());
            for (final List<byte[]> events : List.of(stream.events(), FutureEvents.extended(stream.events())))
            {
                assertEquals(stream.balances(), run(RELEASE_0_6, StreamConsumer.class, events));
                assertEquals(projected, run(RELEASE_0_6, ProjectionConsumer.class, events));
                assertEquals(stream.balances(), run(RELEASE_0_7, StreamConsumer.class, events));
            }
            assertEquals(projectedWithFields, run(RELEASE_0_7, ProjectionConsumer.class, stream.events()));
        }
    }

    @Test
    void shouldTakeTheReleasesThroughSiteChangesAndTheNewApprovals() throws Exception
    {
        final List<byte[]> events = RestoredStream.create().events();

        assertEquals(new StreamConsumer().apply(events), run(RELEASE_0_6, StreamConsumer.class, events));
        assertEquals(projectWithoutAppendedFields(events), run(RELEASE_0_6, ProjectionConsumer.class, events));
        assertEquals(new StreamConsumer().apply(events), run(RELEASE_0_7, StreamConsumer.class, events));
    }

    /** Through the ingress, which records them. A released audit trail keeps each such event, without a change. */
    @ParameterizedTest
    @ValueSource(strings = {RELEASE_0_6, RELEASE_0_7})
    void shouldTakeAReleaseThroughTheSettingsOfLevel9(final String release) throws Exception
    {
        final List<byte[]> events = events(new RandomExchange(1, COMMANDS / 4, 0, FeatureLevel.LATEST));
        assertTrue(events.stream().map((event) -> new EventView().wrap(new UnsafeBuffer(event), 0))
            .anyMatch((view) -> EventType.COMMAND_ATTRIBUTED == view.type() && view.attribution().maxQuantity() > 0));

        assertEquals(new StreamConsumer().apply(events), run(release, StreamConsumer.class, events));
        assertEquals(
            books(new ProjectionConsumer().apply(events)), books(run(release, ProjectionConsumer.class, events)));
    }

    private static List<?> books(final Object projected)
    {
        return ((List<?>)projected).stream().filter(List.class::isInstance).toList();
    }

    private static List<byte[]> events(final RandomExchange exchange)
    {
        return LongStream.rangeClosed(1, exchange.eventCount())
            .mapToObj((eventSeq) -> exchange.event(eventSeq).byteArray()).toList();
    }

    /** Without siteChange, a feed begins a session at each change of a site that is being restored. */
    private static Object projectWithoutAppendedFields(final List<byte[]> events)
    {
        final List<byte[]> copies = events.stream().map(byte[]::clone).toList();
        copies.stream().map(UnsafeBuffer::new).filter((event) -> AuditEvent.isAudited(new EventView().wrap(event, 0)))
            .forEach((event) -> new MessageHeaderEncoder().wrap(event, 0).version(0));
        return new ProjectionConsumer().apply(copies);
    }

    /** Through the ingress, so that the cluster's level decides which commands take effect. */
    @ParameterizedTest
    @ValueSource(ints = {4, LAST_LEVEL_FOR_0_5, LAST_LEVEL_FOR_0_5 + 1})
    void shouldServeTheReleaseBeforeUpToItsLastLevel(final int featureLevel) throws Exception
    {
        final List<byte[]> events = events(new RandomExchange(1, COMMANDS / 2, 0, featureLevel, FeatureLevel.LATEST));
        assertTrue(events.size() > COMMANDS / 4, "events: " + events.size());

        if (featureLevel <= LAST_LEVEL_FOR_0_5)
        {
            assertEquals(new StreamConsumer().apply(events), run(RELEASE_0_5, StreamConsumer.class, events));
        }
        else
        {
            final Exception stop = assertThrows(Exception.class, () -> run(RELEASE_0_5, StreamConsumer.class, events));
            assertEquals(UnknownEventException.class.getName(), stop.getClass().getName());
        }
    }

    @Test
    void shouldSkipTheEventsOfALaterReleaseOnlyIfTheyAreMarked()
    {
        for (final OracleStream stream : LATEST)
        {
            final List<byte[]> marked = FutureEvents.withUnknown(stream.events(), true);
            assertEquals(stream.balances(), new StreamConsumer().apply(marked));
            assertEquals(new ProjectionConsumer().apply(stream.events()), new ProjectionConsumer().apply(marked));

            final List<byte[]> unmarked = FutureEvents.withUnknown(stream.events().subList(0, 1), false);
            assertThrows(UnknownEventException.class, () -> new StreamConsumer().apply(unmarked));
            assertThrows(UnknownEventException.class, () -> new ProjectionConsumer().apply(unmarked));
        }
    }

    /** Runs a consumer that sees no class of today's product. */
    private static Object run(final String release, final Class<?> consumer, final List<byte[]> events)
        throws Exception
    {
        final URL[] path = {
            Path.of("src", "test", "resources", "released", release, "consumers.jar").toUri().toURL(),
            consumer.getProtectionDomain().getCodeSource().getLocation()};
        final ClassLoader libraries = new ClassLoader(consumer.getClassLoader())
        {
            @Override
            protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
            {
                if (name.startsWith("io.lockstep."))
                {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        try (URLClassLoader loader = new URLClassLoader(path, libraries))
        {
            return Function.class.getMethod("apply", Object.class)
                .invoke(loader.loadClass(consumer.getName()).getConstructor().newInstance(), events);
        }
        catch (final InvocationTargetException ex)
        {
            LangUtil.rethrowUnchecked(ex.getCause());
            throw ex;
        }
    }
}
