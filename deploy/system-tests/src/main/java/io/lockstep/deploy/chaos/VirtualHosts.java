package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Programs;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Gives each node its own network namespace, loopback disk and clock, so that these can fail independently. Use it only
 * under {@link NamespaceIsolation}: it undoes nothing, and relies on the namespaces ending with the process.
 * Not thread-safe.
 */
final class VirtualHosts
{
    /** Address prefix of the private network. */
    static final String SUBNET = "10.111.0.";

    static final List<Integer> NODES = List.of(0, 1, 2);

    /** The programs that each fault needs in addition to {@link NamespaceIsolation}. */
    private static final Map<Fault, List<String>> PROGRAMS = Map.of(
        Fault.LEADER_CUT_OFF, List.of("nft"), Fault.FOLLOWER_CUT_OFF, List.of("nft"),
        Fault.LEADER_UNHEARD, List.of("nft"), Fault.LEADER_DEAF, List.of("nft"), Fault.DATAGRAMS_LOST, List.of("nft"),
        Fault.DISK_FULL, List.of("mkfs.ext4", "fallocate"), Fault.POWER_CUT, List.of("mkfs.ext4", "xfs_io"),
        Fault.CLOCK_SET, List.of("faketime"));
    private static final int BLOCK = 4_096;
    private static final int DISK_MEGABYTES = 4_096;
    private static final String BRIDGE = "lockstep";
    private static final String TABLE = "ip lockstep";
    private static final int CLIENT = 254;
    private static final String MTU = "65535";
    /** The directory of the disks' mount points, on a tmpfs that only this mount namespace sees. */
    private static final Path MOUNTS = Path.of("/run/lockstep");
    private static final String FILLER = "filler";
    private static final String CLOCK_LIBRARY = "libfaketimeMT.so.1";

    private final Instance instance;

    VirtualHosts(final Instance instance)
    {
        this.instance = instance;
    }

    /**
     * The faults that cannot be injected on this machine.
     *
     * @param isIsolated whether this process runs under {@link NamespaceIsolation}.
     */
    static Set<Fault> missing(final boolean isIsolated)
    {
        return PROGRAMS.keySet().stream()
            .filter((fault) -> !isIsolated || !PROGRAMS.get(fault).stream().allMatch(Programs::has))
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(Fault.class)));
    }

    /** The fault-injection programs that are not installed. */
    static Set<String> missingPrograms()
    {
        return PROGRAMS.values().stream().flatMap(List::stream).filter((name) -> !Programs.has(name))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Creates a Linux bridge, and a veth pair from it into each node's network namespace. */
    void connect()
    {
        run("mount", "-t", "tmpfs", "tmpfs", "/run");
        run("mount", "-t", "tmpfs", "tmpfs", "/dev/shm");
        run("ip", "link", "set", "lo", "up");
        run("ip", "link", "add", BRIDGE, "type", "bridge");
        for (final int node : NODES)
        {
            final String name = Instance.node(node);
            run("ip", "netns", "add", name);
            run("ip", "link", "add", name, "mtu", MTU, "type", "veth",
                "peer", "name", "eth0", "mtu", MTU, "netns", name);
            run("ip", "link", "set", name, "master", BRIDGE, "up");
            run("ip", "-n", name, "addr", "add", address(node) + "/24", "dev", "eth0");
            run("ip", "-n", name, "link", "set", "eth0", "up");
            run("ip", "-n", name, "link", "set", "lo", "up");
        }
        run("ip", "addr", "add", SUBNET + CLIENT + "/24", "dev", BRIDGE);
        run("ip", "link", "set", BRIDGE, "up");
    }

    private static String address(final int node)
    {
        return SUBNET + (node + 1);
    }

    /** The wrapper command that starts a process in a node's network namespace. */
    List<String> starter(final int node)
    {
        return List.of("nsenter", "--net=/run/netns/" + Instance.node(node));
    }

    /** Like {@link #starter}, and preloads libfaketime so that the clock can be set. This slows the node down. */
    List<String> starterWithClock(final int node)
    {
        setClock(node, 0);
        final List<String> starter = new ArrayList<>(starter(node));
        // The node's timeouts use the monotonic clock, which is left unchanged.
        starter.addAll(List.of("env", "LD_PRELOAD=" + clockLibrary(), "FAKETIME_TIMESTAMP_FILE=" + clock(node),
            "FAKETIME_CACHE_DURATION=1", "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0"));
        return starter;
    }

    private static String clockLibrary()
    {
        try (var files = Files.find(Path.of("/usr/lib"), 3, (file, ignored) -> file.endsWith(CLOCK_LIBRARY)))
        {
            return files.findFirst().orElseThrow(
                () -> new CommandFailure("the package faketime lacks " + CLOCK_LIBRARY)).toString();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static Path clock(final int node)
    {
        return Path.of("/run").resolve(Instance.node(node) + ".clock");
    }

    /** Offsets the wall clock of a node started by {@link #starterWithClock}. Takes effect within a second. */
    void setClock(final int node, final int offsetSeconds)
    {
        try
        {
            // Replace the file atomically, so that libfaketime never reads a partial one.
            final Path next = clock(node).resolveSibling("next.clock");
            Files.writeString(next, String.format("%+d\n", offsetSeconds));
            Files.move(next, clock(node), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Silently drops {@code percent} of the packets that arrive at {@code node} from the {@code senders}. */
    void dropPackets(final int node, final List<Integer> senders, final int percent)
    {
        final StringBuilder rules = new StringBuilder("table " + TABLE + " { chain arrivals { " +
            "type filter hook prerouting priority -300; ");
        for (final int sender : senders)
        {
            rules.append("ip saddr ").append(address(sender))
                .append(percent < 100 ? " numgen random mod 100 < " + percent : "").append(" drop; ");
        }
        inside(node, "nft", rules.append("}; }").toString());
    }

    /** Removes all packet filters. */
    void heal()
    {
        for (final int node : NODES)
        {
            // Adding the table first makes its deletion succeed if there was none.
            inside(node, "nft", "add table " + TABLE + "; delete table " + TABLE);
        }
    }

    private void inside(final int node, final String... command)
    {
        final List<String> whole = new ArrayList<>(starter(node));
        whole.addAll(List.of(command));
        run(whole.toArray(String[]::new));
    }

    /** Mounts a loopback ext4 disk for each node, and puts the nodes' data directories on them. */
    void addDisks()
    {
        try
        {
            Files.createDirectories(image(0).getParent());
            for (final int node : NODES)
            {
                run("truncate", "-s", DISK_MEGABYTES + "M", image(node).toString());
                run("mkfs.ext4", "-q", "-m", "0", image(node).toString());
                Files.createDirectories(disk(node));
                mount(node);
                // A node rebuilds from its peers only if its data directory is empty.
                Files.delete(disk(node).resolve("lost+found"));
            }
            Files.createSymbolicLink(instance.data(""), MOUNTS);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private Path image(final int node)
    {
        return instance.dir().resolve("disks").resolve(Instance.node(node) + ".ext4");
    }

    private static Path disk(final int node)
    {
        return MOUNTS.resolve(Instance.node(node));
    }

    private void mount(final int node)
    {
        run("mount", "-o", "loop", image(node).toString(), disk(node).toString());
    }

    /** Simulates a power cut: discards all writes that were not fsynced. No process may be using the disk. */
    void cutPower(final int node)
    {
        run("xfs_io", "-x", "-c", "shutdown", disk(node).toString());
        run("umount", disk(node).toString());
        mount(node);
    }

    /** Checks the simulation itself: a power cut must lose unsynced data and keep fsynced data. */
    void tryPowerCut()
    {
        final Path forced = disk(0).resolve("forced");
        final Path unforced = disk(0).resolve("unforced");
        try
        {
            try (FileChannel channel =
                FileChannel.open(forced, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))
            {
                channel.write(ByteBuffer.allocate(BLOCK));
                channel.force(true);
            }
            Files.write(unforced, new byte[BLOCK]);
            cutPower(0);
            if (!Files.exists(forced) || Files.size(forced) < BLOCK || Files.exists(unforced))
            {
                throw new CommandFailure("cannot simulate a power cut here: afterwards the fsynced file is " +
                    (Files.exists(forced) ? "there" : "gone") + ", and the unsynced file is " +
                    (Files.exists(unforced) ? "there" : "gone"));
            }
            Files.delete(forced);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Fills a node's disk completely. */
    void fill(final int node)
    {
        final Path filler = disk(node).resolve(FILLER);
        final long usable = disk(node).toFile().getUsableSpace();
        // The file system needs some of the reported space for metadata.
        run("fallocate", "-l", Long.toString(Math.max(1, usable - usable / 64)), filler.toString());
        final byte[] zeros = new byte[BLOCK];
        try (OutputStream rest = Files.newOutputStream(filler, StandardOpenOption.APPEND))
        {
            while (disk(node).toFile().getUsableSpace() > 0)
            {
                rest.write(zeros);
            }
        }
        catch (final IOException ex)
        {
            // The disk is full, as intended.
            return;
        }
    }

    /** Undoes {@link #fill}. */
    void clear(final int node)
    {
        run("rm", "-f", disk(node).resolve(FILLER).toString());
    }

    private void run(final String... command)
    {
        final Path log = instance.log("machines");
        final int code = Foreground.run(command[0], new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())), Await.TIMEOUT_MS);
        if (0 != code)
        {
            throw new CommandFailure(String.join(" ", command) + " exited with code " + code + "; see " + log);
        }
    }
}
