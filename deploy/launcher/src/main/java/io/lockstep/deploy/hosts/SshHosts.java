package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.UncheckedIo;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Reaches the hosts with the operator's own {@code ssh} and its configuration. Not thread-safe. */
final class SshHosts implements RemoteHosts
{
    private static final File NO_INPUT = new File("/dev/null");
    private static final String MARK_FILE = HostFiles.ETC + "applied";
    /** The bundle takes standard input, so sudo cannot ask for a password. */
    private static final String AS_ROOT =
        "if [ \"$(id -u)\" = 0 ]; then exec sh -ec \"$0\"; else exec sudo -n sh -ec \"$0\"; fi";
    /** A prefix that distinguishes the survey's lines from anything that the login prints. */
    private static final String TAG = "lockstep-survey";
    private static final String SURVEY = """
        PATH="$PATH:/usr/sbin:/sbin"
        say() { echo "%s $1 $2 $3"; }
        say addresses - "$(ip -o -4 address 2> /dev/null | tr -s " /\\n" ,)"
        say mark - "$(cat %s 2> /dev/null)"
        say package - "$([ ! -x /usr/bin/lockstep ] || cat /etc/lockstep/package.sha256 2> /dev/null)"
        say version - "$([ ! -x /usr/bin/lockstep ] || dpkg-query -W lockstep | cut -f 2)"
        ! has_java || say java - yes
        for file in %s; do [ ! -f $file ] || say sum $file "$(sha256sum < $file | cut -c 1-64)"; done
        for file in %s; do [ ! -f $file ] || say text $file "$(base64 -w 0 < $file)"; done
        for role in %s; do ! systemctl is-active -q lockstep-$role || say running $role -; done
        """;
    /** The lock makes a rerun wait for an earlier run that has outlived its ssh connection. */
    private static final String RUN = """
        bundle=$(mktemp)
        trap "rm -f $bundle" EXIT
        trap "exit 1" HUP INT TERM PIPE
        cat > $bundle
        flock -o /run/lockstep-apply.lock sh $bundle %s < /dev/null
        """;
    /** The keys come through standard input, because every user of a host can read a command line. */
    private static final String RELOAD_TUNNEL = """
        umask 077
        cat > %1$s.new
        [ "$(sha256sum < %1$s.new | cut -c 1-64)" = %2$s ]
        sync %1$s.new
        mv %1$s.new %1$s
        systemctl reload %3$s
        """;
    /** Any datagram starts a handshake. WireGuard repeats a lost one after five seconds. */
    private static final String AWAIT_HANDSHAKE = """
        for attempt in $(seq 300); do
            ! wg show %1$s latest-handshakes | grep -F %2$s | grep -q '[[:space:]][1-9]' || exit 0
            bash -c 'echo > /dev/udp/%3$s/9' 2> /dev/null || true
            sleep 0.1
        done
        echo "no handshake with %3$s"
        exit 1
        """;

    private final List<String> ssh;
    private final ClusterDescription cluster;
    private final Consumer<String> out;
    private final Map<String, List<String>> destinations = new HashMap<>();

    /** @param ssh the program and its options. */
    SshHosts(final List<String> ssh, final ClusterDescription cluster, final Consumer<String> out)
    {
        this.ssh = ssh;
        this.cluster = cluster;
        this.out = out;
    }

    @Override
    public Survey survey(final Bundle bundle)
    {
        final String host = bundle.host();
        final List<String> lines = require(host, BundleScript.HAS_JAVA + SURVEY.formatted(TAG, MARK_FILE,
            String.join(" ", bundle.files().keySet()),
            Stream.concat(Stream.of(HostFiles.DESCRIPTION), bundle.roles().stream().map(Role::settingsFile))
                .collect(Collectors.joining(" ")),
            Stream.of(Role.values()).map(Role::word).collect(Collectors.joining(" "))));
        final Map<String, String> facts = new HashMap<>();
        final Map<String, String> sums = new HashMap<>();
        final Map<String, String> texts = new HashMap<>();
        final Set<Role> running = EnumSet.noneOf(Role.class);
        lines.stream().filter((line) -> line.startsWith(TAG + " ")).map((line) -> line.split(" ", 4)).forEach((words) ->
        {
            switch (words[1])
            {
                case "sum" -> sums.put(words[2], words[3]);
                case "text" -> texts.put(words[2], new String(Base64.getDecoder().decode(words[3]), UTF_8));
                case "running" -> running.add(Role.valueOf(words[2].toUpperCase(Locale.ROOT)));
                default -> facts.put(words[1], words[3]);
            }
        });
        if (!facts.containsKey("version"))
        {
            throw new CommandFailure(host + " did not run the command that ssh sent: " + String.join("\n", lines));
        }
        // A bundle checks this too, but only once its secrets have reached the wrong machine.
        final String address = cluster.address(host);
        if (!facts.get("addresses").isEmpty() && !facts.get("addresses").contains(",inet," + address + ","))
        {
            throw new CommandFailure("ssh " + host + " reaches a machine that does not have the address " + address +
                "; correct the description, or the configuration of ssh");
        }
        return new Survey(facts.get("mark"), new Release(facts.get("version")), facts.get("package"), sums, texts,
            running, facts.containsKey("java"));
    }

    @Override
    public void mark(final String host, final String mark)
    {
        require(host, "mkdir -p " + HostFiles.ETC + "; umask 077; echo " + mark + " > " + MARK_FILE);
    }

    @Override
    public void run(final String host, final Path bundle, final boolean isHeld)
    {
        final int exitCode = execute(command(host, RUN.formatted(isHeld ? "--no-start" : "")), bundle.toFile(),
            (line) -> out.accept("  " + host + ": " + line));
        if (0 != exitCode)
        {
            throw new CommandFailure("the bundle of " + host + " failed with exit code " + exitCode);
        }
    }

    @Override
    public void reloadTunnel(final String host, final String configuration, final WireGuard.Peer awaited)
    {
        final String script =
            RELOAD_TUNNEL.formatted(HostFiles.TUNNEL, HostState.sha256(configuration), WireGuard.UNIT) +
            (null == awaited ? "" :
            AWAIT_HANDSHAKE.formatted(WireGuard.INTERFACE, awaited.publicKey(), awaited.address()));
        // Only its owner can read a temporary file.
        final Path file = UncheckedIo.get(() -> Files.writeString(Files.createTempFile("tunnel", ""), configuration));
        try
        {
            if (0 != execute(command(host, script), file.toFile(), (line) -> out.accept("  " + host + ": " + line)))
            {
                throw new CommandFailure("the tunnel of " + host + " has not taken a new key, so a host may be cut " +
                    "off. Correct the cause, and run this command again");
            }
        }
        finally
        {
            DirectoryTree.delete(file);
        }
    }

    @Override
    public String moveLeader(final String host)
    {
        final List<String> lines = new ArrayList<>();
        execute(command(host, String.join(" ", LeaderHandover.COMMAND)), NO_INPUT, lines::add);
        return String.join("\n", lines);
    }

    private List<String> require(final String host, final String script)
    {
        final List<String> lines = new ArrayList<>();
        if (0 != execute(command(host, script), NO_INPUT, lines::add))
        {
            throw new CommandFailure("cannot run a command as root on " + host + ": " +
                lines.stream().filter((line) -> !line.startsWith(TAG)).collect(Collectors.joining("\n")) +
                "\nThis must work without a password for sudo: " + String.join(" ", ssh) + " " +
                String.join(" ", destination(host)) + " sudo -n true");
        }
        return lines;
    }

    /** The command line that runs a shell script as root on a host. */
    List<String> command(final String host, final String script)
    {
        final List<String> command = new ArrayList<>(ssh);
        // A terminal would alter the bundle's bytes. Without keep-alives, a lost host would never end the wait.
        command.addAll(List.of("-T", "-o", "ConnectTimeout=20", "-o", "ServerAliveInterval=15"));
        command.addAll(destination(host));
        command.add("sh -c " + quoted(AS_ROOT) + " " + quoted(script));
        return command;
    }

    private static String quoted(final String text)
    {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** The name selects the operator's configuration. If nothing resolves it, the description's address stands in. */
    private List<String> destination(final String host)
    {
        return destinations.computeIfAbsent(host, (name) -> resolves(name) || isRenamedBySsh(name) ?
            List.of(name) : List.of("-o", "HostName=" + cluster.address(name), name));
    }

    private static boolean resolves(final String name)
    {
        try
        {
            return null != InetAddress.getByName(name);
        }
        catch (final UnknownHostException ex)
        {
            return false;
        }
    }

    private boolean isRenamedBySsh(final String name)
    {
        final List<String> settings = new ArrayList<>();
        execute(Stream.concat(ssh.stream(), Stream.of("-G", name)).toList(), NO_INPUT, settings::add);
        return settings.stream()
            .anyMatch((it) -> it.startsWith("hostname ") && !it.equalsIgnoreCase("hostname " + name));
    }

    private static int execute(final List<String> command, final File input, final Consumer<String> lines)
    {
        try
        {
            final Process process = new ProcessBuilder(command).redirectInput(input).redirectErrorStream(true).start();
            return AbortShutdownHook.during(process::destroy, () ->
            {
                final BufferedReader output = process.inputReader(UTF_8);
                output.lines().forEach(lines);
                return process.onExit().join().exitValue();
            });
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot run " + command.get(0) + ": " + ex.getMessage(), ex);
        }
    }
}
