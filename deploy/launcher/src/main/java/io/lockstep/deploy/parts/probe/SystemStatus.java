package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.probe.StatusPageClient.Contact;
import io.lockstep.deploy.process.Readiness;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.json.Json;
import io.lockstep.status.BridgeStatus;
import io.lockstep.status.NodeStatus;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The state of all processes of an instance, polled once on construction. Not thread-safe. */
public final class SystemStatus
{
    /**
     * The state of one process.
     *
     * @param host the name of its machine; empty in a local instance.
     * @param pid 0 if it is not running, or has a host.
     * @param reason why it is not ready; empty if it is.
     * @param page the fields of its status page; empty if it has none.
     * @param wanted false if the exchange was started without it.
     */
    public record Entry(
        String name, String host, long pid, int port, String reason, Map<String, Object> page, boolean wanted,
        Contact contact)
    {
        /** Derives the contact: a process that is ready or has a status page counts as having answered. */
        public Entry(
            final String name, final String host, final long pid, final int port, final String reason,
            final Map<String, Object> page, final boolean wanted)
        {
            this(name, host, pid, port, reason, page, wanted,
                reason.isEmpty() || !page.isEmpty() ? Contact.ANSWERED : Contact.NONE);
        }

        /** The page of a node. */
        public NodeStatus node()
        {
            return new NodeStatus(page);
        }

        /** The page of a bridge. */
        public BridgeStatus bridge()
        {
            return new BridgeStatus(page);
        }

        public boolean ready()
        {
            return reason.isEmpty();
        }
    }

    /**
     * The position of one stage of the bridge's pipeline.
     *
     * @param eventSeq last event processed; negative if unknown.
     * @param lag events behind the nodes; negative if unknown.
     * @param ageMs age of the last event processed if the stage lags, otherwise 0; negative if unknown.
     * @param note state and last error.
     */
    public record Hop(String name, long eventSeq, long lag, long ageMs, String note)
    {
    }

    private static final long UNKNOWN = -1;

    private final List<Entry> entries = new ArrayList<>();

    /** Processes that the caller has polled. They are named as in a local instance. */
    public SystemStatus(final List<Entry> polled)
    {
        entries.addAll(polled);
    }

    public SystemStatus(final Instance instance, final Supervisor supervisor)
    {
        final PortLayout ports = instance.settings().ports();
        final boolean isUp = supervisor.pidFile(Instance.GATEWAY).exists();
        for (final String name : instance.processNames())
        {
            final int port = port(name, ports);
            final OptionalLong pid = supervisor.livePid(name);
            final boolean ours = !isStore(name);
            // A crashed process leaves its pid file behind; one that was never started has none.
            final boolean wanted = !isUp || !canBeLeftOut(name) || supervisor.pidFile(name).exists();
            final String reason = !wanted ? "left out" :
                pid.isEmpty() ? "not running" : readiness(instance, name, port).reasonNotReady();
            final Map<String, Object> page = pid.isPresent() && ours ?
                StatusPageClient.get(port, "/status").fields() : Map.of();
            entries.add(new Entry(name, "", pid.orElse(0), port, reason, page, wanted));
        }
    }

    private static boolean canBeLeftOut(final String name)
    {
        return isStore(name) || Instance.BRIDGE.equals(name);
    }

    private static boolean isStore(final String name)
    {
        return Instance.STORES.contains(StoreLayout.storeOf(name));
    }

    private static int port(final String name, final PortLayout ports)
    {
        if (Instance.FEEDS.contains(name))
        {
            return ports.feedHttp(Instance.FEEDS.indexOf(name));
        }
        return switch (StoreLayout.storeOf(name))
        {
            case Instance.CASSANDRA -> ports.cql();
            case Instance.KAFKA -> ports.kafka();
            case Instance.BRIDGE -> ports.bridge();
            case Instance.MARKET -> ports.market();
            case Instance.STANDBY -> ports.standbyHttp();
            default -> Instance.gatewayNumber(name) > 0 ?
                ports.gateway(Instance.gatewayNumber(name)) : ports.nodeHttp(Instance.nodeId(name));
        };
    }

    private static Readiness readiness(final Instance instance, final String name, final int port)
    {
        final String host = StoreLayout.host(StoreLayout.replicaOf(name));
        return switch (StoreLayout.storeOf(name))
        {
            case Instance.CASSANDRA -> new CqlReadinessProbe(host, port);
            case Instance.KAFKA -> new KafkaReadinessProbe(instance, host, port);
            default -> new HttpReadinessProbe(host, port);
        };
    }

    /** All processes, in start order. */
    public List<Entry> entries()
    {
        return List.copyOf(entries);
    }

    /** Ignores processes that the exchange was started without. */
    public boolean allReady()
    {
        return notReady().isEmpty();
    }

    /** Lists the expected processes that are not ready, with reasons; empty if all are ready. */
    public String notReady()
    {
        return entries.stream().filter((entry) -> entry.wanted() && !entry.ready())
            .map((entry) -> entry.name() + " (" + entry.reason() + ")").collect(Collectors.joining(", "));
    }

    /** The highest eventSeq that any node reports; negative if none responds. */
    public long eventSeq()
    {
        return entries.stream().filter((entry) -> entry.name().startsWith(Instance.NODE))
            .mapToLong((entry) -> Json.number(entry.page().get("eventSeq"))).max().orElse(UNKNOWN);
    }

    /** The CQL store's name and version, once a bridge has connected to it. */
    public Optional<String> cqlStore()
    {
        return entries.stream().map((entry) -> Json.asObject(entry.page().get("cql")).get("store"))
            .filter(Objects::nonNull).map(Object::toString).findFirst();
    }

    /** The bridge's stages in order, from the nodes to the stores; empty if the bridge does not respond. */
    public List<Hop> hops()
    {
        final Map<String, Object> page = entries.stream()
            .filter((entry) -> entry.name().startsWith(Instance.BRIDGE) && !entry.page().isEmpty())
            .findFirst().map(Entry::page).orElse(Map.of());
        final List<Hop> hops = new ArrayList<>();
        for (final String name : List.of("tail", "journal", "kafka", "cql"))
        {
            final Map<String, Object> part = Json.asObject(page.get(name));
            if (!part.isEmpty())
            {
                hops.add(hop(name, Json.number(part.get("eventSeq")), Json.number(part.get("ageMs")), note(part)));
            }
        }
        if (page.containsKey("ackedEventSeq"))
        {
            hops.add(hop("acknowledged",
                Json.number(page.get("ackedEventSeq")), Json.number(page.get("ackedAgeMs")), ""));
        }
        return hops;
    }

    private Hop hop(final String name, final long eventSeq, final long ageMs, final String note)
    {
        final long head = eventSeq();
        // The nodes were polled before the bridge, so the bridge may appear to be ahead.
        final long lag = head < 0 || eventSeq < 0 ? UNKNOWN : Math.max(0, head - eventSeq);
        return new Hop(name, eventSeq, lag, 0 == lag ? 0 : ageMs, note);
    }

    private static String note(final Map<String, Object> part)
    {
        final List<String> words = new ArrayList<>();
        for (final String name : List.of("node", "state", "error"))
        {
            final Object value = part.get(name);
            if (null != value && !value.toString().isEmpty())
            {
                words.add("node".equals(name) ? "from node " + value : value.toString());
            }
        }
        return String.join(" ", words);
    }

    /** The content of {@code status --json}, as plain maps and lists. */
    public Map<String, Object> toMap()
    {
        final List<Object> processes = new ArrayList<>();
        for (final Entry entry : entries)
        {
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("name", entry.name());
            if (!entry.host().isEmpty())
            {
                fields.put("host", entry.host());
            }
            fields.put("pid", 0 == entry.pid() ? null : entry.pid());
            fields.put("port", entry.port());
            fields.put("ready", entry.ready());
            fields.put("reason", entry.reason());
            fields.put("status", entry.page());
            processes.add(fields);
        }
        final List<Object> hops = new ArrayList<>();
        for (final Hop hop : hops())
        {
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("name", hop.name());
            fields.put("eventSeq", hop.eventSeq());
            fields.put("lag", hop.lag());
            fields.put("ageMs", hop.ageMs());
            fields.put("note", hop.note());
            hops.add(fields);
        }
        final Map<String, Object> all = new LinkedHashMap<>();
        all.put("ready", allReady());
        all.put("processes", processes);
        all.put("hops", hops);
        return all;
    }
}
