package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.market.LiveMarket;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The directory layout and process names of one local installation. It starts no processes. Immutable. */
public final class Instance
{
    /** Process name of the CQL store. */
    public static final String CASSANDRA = "cassandra";
    public static final String KAFKA = "kafka";
    /** Process names of the stores that the bridge writes to, slowest to start first. */
    public static final List<String> STORES = List.of(CASSANDRA, KAFKA);
    public static final String BRIDGE = "bridge";
    public static final String GATEWAY = "gateway";

    /** Process name of the market simulator. */
    public static final String MARKET = "market";

    /** Process name of the standby, and the name of the file that marks an instance as having one. */
    public static final String STANDBY = "standby";
    /** A promotion renames the standby's data directory to this, followed by the time. */
    public static final String PROMOTED_PREFIX = "promoted-";
    /** A node locks this file in its data directory, and leaves it there. */
    public static final String NODE_LOCK_FILE = "node.lock";

    /** The feeds' principal and kind of settings, and the name of the file that marks an instance as having them. */
    public static final String FEED = "feed";
    /** Process names of the feeds. */
    public static final List<String> FEEDS = List.of("feed-a", "feed-b");

    /** Prefix of a node's process name; the node id follows. */
    public static final String NODE = "node";

    /** The description of an exchange on several hosts, in the directory of {@code cluster init}. */
    public static final String CLUSTER_FILE = "cluster.properties";

    private static final String MARKER = "instance.properties";
    private static final String GATEWAY_COUNT = "gateways";
    private static final String FIX_MARKER = DefaultsMarkers.FIX;
    private static final String TESTING_MARKER = "testing";
    private static final String NO_OVERLAY_MARKER = "no-overlay";
    private static final String MARKET_DEPTH = "market-depth";
    /** Every directory entry that commands and processes create. {@link #delete()} removes only these. */
    private static final List<String> OWN_FILES = List.of(
        "cache", "config", "data", "disks", MARKER, "keys", "lib", "lock", "logs", "pids", "restore", "sandbox",
        "settings", "shm", EventArchiveLink.FILE, ScyllaLink.FILE, OwnStores.FILE, OwnStores.MADE_FILE,
        FEED, FIX_MARKER, GATEWAY_COUNT, STANDBY, TESTING_MARKER, NO_OVERLAY_MARKER, "tmp",
        DefaultsMarkers.GATEWAY, MARKET_DEPTH, "unfinished");

    /** The settings of the Debian package. */
    private static final Path INSTALLED = Path.of("/etc/lockstep");

    private final Path dir;
    private final String dirOption;

    /** @param dir need not exist. */
    public Instance(final Path dir)
    {
        this.dir = dir.toAbsolutePath().normalize();
        this.dirOption = " --dir " + ShellQuoter.of(this.dir.toString());
    }

    private Instance(final Instance other, final String dirOption)
    {
        this.dir = other.dir;
        this.dirOption = dirOption;
    }

    /** An instance in the default directory, whose printed commands omit {@code --dir}. */
    public static Instance inDefaultDir(final Path dir)
    {
        return new Instance(new Instance(dir), "");
    }

    /** The process name of a node. */
    public static String node(final int node)
    {
        return NODE + node;
    }

    /** The process name of a gateway, counted from 1. */
    public static String gateway(final int number)
    {
        return 1 == number ? GATEWAY : GATEWAY + number;
    }

    /** The inverse of {@link #gateway(int)}; 0 for any other process. */
    public static int gatewayNumber(final String name)
    {
        return GATEWAY.equals(name) ? 1 :
            name.startsWith(GATEWAY) ? Integer.parseInt(name.substring(GATEWAY.length())) : 0;
    }

    /** The inverse of {@link #node(int)}. */
    public static int nodeId(final String name)
    {
        return Integer.parseInt(name.substring(NODE.length()));
    }

    public Path dir()
    {
        return dir;
    }

    /** A shell command line that runs the given launcher command, with its arguments, on this instance. */
    public String command(final String command)
    {
        return LauncherScript.command() + " " + command + dirOption;
    }

    /** Whether no directory was named and none was set up, on a host whose exchange is that of the Debian package. */
    public boolean isOnInstalledHost()
    {
        return dirOption.isEmpty() && !exists() && Files.isDirectory(INSTALLED);
    }

    /**
     * What to do about an instance that does not run. Where a cluster is meant, {@code up} would start a second
     * exchange, so the advice differs.
     *
     * @param up the command {@code up} with its options.
     */
    public String adviceToStart(final String up)
    {
        if (isOnInstalledHost() || Files.exists(dir.resolve(CLUSTER_FILE)))
        {
            return "this form of the command is for an exchange on one machine. For a cluster, see its --help, and: " +
                command("status");
        }
        return "start it with: " + command(up);
    }

    /** Whether an instance has been set up in the directory. */
    public boolean exists()
    {
        return Files.exists(dir.resolve(MARKER));
    }

    /** Whether a process has stored data, after which some settings can no longer change. */
    public boolean hasData()
    {
        return Files.exists(dir.resolve("data"));
    }

    /** All process names, in start order. */
    public List<String> processNames()
    {
        final List<String> names = new ArrayList<>(settings().stores().processes());
        names.removeIf(OwnStores.of(this)::has);
        for (int i = 0; i < settings().ports().nodes().size(); i++)
        {
            names.add(node(i));
        }
        names.add(BRIDGE);
        names.addAll(gatewayNames());
        if (hasFeed())
        {
            names.addAll(FEEDS);
        }
        if (settings().marketSeed().isPresent())
        {
            names.add(MARKET);
        }
        if (hasStandby())
        {
            names.add(STANDBY);
        }
        return List.copyOf(names);
    }

    /**
     * Reads the settings saved at set-up.
     *
     * @throws CommandFailure if the instance was never set up, or the file is corrupt.
     */
    public InstanceSettings settings()
    {
        if (!exists())
        {
            throw new CommandFailure("nothing was set up in " + dir + "; " + adviceToStart("up"));
        }
        try
        {
            return InstanceSettings.readFrom(UncheckedIo.properties(dir.resolve(MARKER)));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new CommandFailure(dir.resolve(MARKER) + " is corrupt (" + ex.getMessage() + "); remove " + dir +
                " if its data is not needed", ex);
        }
    }

    /** Keeps the defaults. */
    public void save(final InstanceSettings settings)
    {
        save(settings, storedDefaults().map(SetUpDefaults::toStored).orElseGet(TreeMap::new));
    }

    public void save(final InstanceSettings settings, final SetUpDefaults defaults)
    {
        save(settings, defaults.toStored());
    }

    /** The defaults that apply from each process's next start. */
    public SetUpDefaults defaults()
    {
        return storedDefaults().orElseGet(() -> DefaultsMarkers.read(dir));
    }

    private Optional<SetUpDefaults> storedDefaults()
    {
        return exists() ? SetUpDefaults.fromStored(UncheckedIo.properties(dir.resolve(MARKER))) : Optional.empty();
    }

    private void save(final InstanceSettings settings, final Map<String, String> defaults)
    {
        requireNoCluster();
        final Properties properties = new Properties();
        settings.writeTo(properties);
        properties.putAll(defaults);
        UncheckedIo.run(() ->
        {
            Files.createDirectories(dir);
            final StringWriter text = new StringWriter();
            properties.store(text, "Decided when this instance was set up; its data depends on it.");
            DurableFiles.write(dir.resolve(MARKER), text.toString());
        });
    }

    /** The process names of the gateways. No data depends on their number, so it is no saved setting. */
    public List<String> gatewayNames()
    {
        final Path file = dir.resolve(GATEWAY_COUNT);
        try
        {
            final int count = Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : 1;
            return IntStream.rangeClosed(1, count).mapToObj(Instance::gateway).toList();
        }
        catch (final IOException | NumberFormatException ex)
        {
            throw new CommandFailure("cannot read the number of gateways from " + file + "; delete that file", ex);
        }
    }

    public void setGatewayCount(final int count)
    {
        DurableFiles.write(dir.resolve(GATEWAY_COUNT), count + "\n");
    }

    /** Whether the gateways serve FIX. */
    public boolean hasFix()
    {
        return Files.exists(dir.resolve(FIX_MARKER));
    }

    /** Takes effect at a gateway's next start. */
    public void setFix(final boolean isOn)
    {
        setPart(FIX_MARKER, isOn);
    }

    /** The PEM certificate that FIX clients must trust. It exists once a gateway has started with FIX. */
    public Path fixCertificate()
    {
        return dir.resolve("keys").resolve("fix").resolve("ca.pem");
    }

    /**
     * Whether the gateway allows fault injection with the bad-day command. This is a marker file and not a saved
     * setting, so that copying the settings does not enable it elsewhere.
     */
    public boolean isForTesting()
    {
        return Files.exists(dir.resolve(TESTING_MARKER));
    }

    /** Takes effect at the gateway's next start. */
    public void setForTesting(final boolean isOn)
    {
        setMarker(TESTING_MARKER, isOn, Map.of());
    }

    /** Whether the processes are tuned for one small machine, in place of an installation's settings. */
    public boolean hasOverlay()
    {
        return !Files.exists(dir.resolve(NO_OVERLAY_MARKER));
    }

    /** Takes effect at each process's next start. */
    public void setOverlay(final boolean isOn)
    {
        setMarker(NO_OVERLAY_MARKER, !isOn, Map.of());
    }

    /** Whether a standby follows the nodes. */
    public boolean hasStandby()
    {
        return Files.exists(dir.resolve(STANDBY));
    }

    public void setStandby(final boolean isOn)
    {
        setPart(STANDBY, isOn);
    }

    /** Whether the two {@link #FEEDS} run. */
    public boolean hasFeed()
    {
        return Files.exists(dir.resolve(FEED));
    }

    public void setFeed(final boolean isOn)
    {
        setMarker(FEED, isOn, Map.of());
    }

    /** The market simulator's setting for the depth of its books; empty for the default. */
    public String marketDepthSetting()
    {
        return settingsIn(MARKET_DEPTH);
    }

    /** Takes effect at the market simulator's next start. Returns whether it is a change. */
    public boolean setMarketDepth(final int levels)
    {
        final String old = marketDepthSetting();
        setMarker(MARKET_DEPTH, false, Map.of());
        setMarker(MARKET_DEPTH, LiveMarket.MIN_BOOK_LEVELS != levels, Map.of("book.levels", "" + levels));
        return !old.equals(marketDepthSetting());
    }

    private String settingsIn(final String marker)
    {
        return Files.exists(dir.resolve(marker)) ? UncheckedIo.get(() -> Files.readString(dir.resolve(marker))) : "";
    }

    private void setPart(final String marker, final boolean isOn)
    {
        final SetUpDefaults defaults = defaults();
        if (!isOn && exists())
        {
            // Save the defaults first: in an instance of an earlier release, the marker that is about to be deleted is
            // their only record.
            save(settings(), defaults);
        }
        setMarker(marker, isOn, DefaultsMarkers.content(marker, defaults));
    }

    private void setMarker(final String name, final boolean isOn, final Map<String, String> settings)
    {
        if (!isOn)
        {
            DirectoryTree.delete(dir.resolve(name));
        }
        else if (!Files.exists(dir.resolve(name)))
        {
            DurableFiles.write(dir.resolve(name), lines(settings));
        }
    }

    private static String lines(final Map<String, String> settings)
    {
        return settings.entrySet().stream().map((entry) -> entry + "\n").sorted().collect(Collectors.joining());
    }

    /** Deletes the saved settings, so that the next start sets the instance up again. */
    public void forget()
    {
        DirectoryTree.delete(dir.resolve(MARKER));
    }

    /**
     * Deletes data, keys, logs and settings, and then the directory unless it holds unrelated files.
     *
     * @return whether the directory is gone.
     */
    public boolean delete()
    {
        requireNoCluster();
        OWN_FILES.forEach((name) -> DirectoryTree.delete(dir.resolve(name)));
        final String[] others = dir.toFile().list();
        if (null != others && 0 == others.length)
        {
            DirectoryTree.delete(dir);
        }
        return !Files.exists(dir);
    }

    /** A local exchange there would use a cluster's keys, and purging it would delete them. */
    private void requireNoCluster()
    {
        if (Files.exists(dir.resolve(CLUSTER_FILE)))
        {
            throw new CommandFailure(dir + " has the keys of a cluster; use another --dir for a local exchange");
        }
    }

    /** The directory of the pid files. */
    public Path pids()
    {
        return dir.resolve("pids");
    }

    /** The file that a command locks while it starts or stops processes. */
    public Path lockFile()
    {
        return dir.resolve("lock");
    }

    /** The {@code java.io.tmpdir} of all processes. */
    public Path tmp()
    {
        return dir.resolve("tmp");
    }

    /** A directory of jar copies, which is deleted when the instance stops. */
    public Path lib()
    {
        return dir.resolve("lib");
    }

    /** The directory of the certificates and sockets that {@code run} gives a bot. */
    public Path sandbox()
    {
        return dir.resolve("sandbox");
    }

    public Path data(final String process)
    {
        return dir.resolve("data").resolve(process);
    }

    /** The file in which a gateway saves its read model. */
    public Path modelFile(final String gateway)
    {
        return data(gateway).resolve("read-model");
    }

    /** The closed copy of a backup, while a restore installs it. */
    public Path prepared()
    {
        return dir.resolve("restore").resolve("prepared");
    }

    /** This file names the backup while a restore is replacing the data. Nothing else may start the processes then. */
    public Path restoreMark()
    {
        return dir.resolve("restore").resolve("unfinished");
    }

    /** The backup of the unfinished restore, and on a second line any option; empty if there is none. */
    public String unfinishedRestore()
    {
        return UncheckedIo.get(() -> Files.exists(restoreMark()) ? Files.readString(restoreMark()) : "");
    }

    public Path log(final String process)
    {
        return dir.resolve("logs").resolve(process + ".log");
    }

    /** A file in the directory of rendered configuration. */
    public Path config(final String file)
    {
        return dir.resolve("config").resolve(file);
    }

    /**
     * The user's optional overrides, which are appended to the rendered properties at every start.
     *
     * @param kind {@link #NODE} for all nodes, otherwise the process name.
     */
    public Path ownSettings(final String kind)
    {
        return dir.resolve("settings").resolve(kind + ".properties");
    }

    /** The principals against which the nodes authenticate cluster sessions. */
    public Path principalsFile()
    {
        return dir.resolve("keys").resolve("principals.properties");
    }

    /** The key with which a principal authenticates to the cluster. */
    public Path clusterKeyFile(final String principal)
    {
        return dir.resolve("keys").resolve(principal + ".key");
    }

    /** The gateways' sealing key, and the API keys that the first gateway imports. */
    public Path apiKeysFile()
    {
        return dir.resolve("keys").resolve("api-keys.properties");
    }

    /**
     * The operator's copy of an initial API key and its secret.
     *
     * @param permission ADMIN or CASHIER.
     */
    public Path apiKeyFile(final String permission)
    {
        return dir.resolve("keys").resolve("api-" + permission.toLowerCase(Locale.ROOT) + ".key");
    }

    /** The directory of API keys for the accounts that the market simulator funds. */
    public Path traderKeys()
    {
        return dir.resolve("keys").resolve("traders");
    }

    /**
     * A process's Aeron media driver directory in shared memory. Its name contains a hash of the instance directory, so
     * that instances do not collide.
     */
    public Path aeronDir(final String process)
    {
        return sharedMemory().resolve(sharedPrefix() + process);
    }

    /** Deletes all media driver directories of this instance. Call it only when no process is running. */
    public void removeSharedMemory()
    {
        final Path root = sharedMemory();
        if (!Files.isDirectory(root))
        {
            return;
        }
        try (var children = Files.newDirectoryStream(root, sharedPrefix() + "*"))
        {
            children.forEach(DirectoryTree::delete);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private Path sharedMemory()
    {
        final Path shm = Path.of("/dev/shm");
        return Files.isDirectory(shm) && Files.isWritable(shm) ? shm : dir.resolve("shm");
    }

    private String sharedPrefix()
    {
        final byte[] name = dir.toString().getBytes(StandardCharsets.UTF_8);
        final byte[] hash = Digests.sha256().digest(name);
        return "lockstep-" + HexFormat.of().formatHex(hash, 0, 5) + "-";
    }
}
