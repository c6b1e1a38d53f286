package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A Debian test host with its own systemd, booted by systemd-nspawn on an overlay of the {@link DebianRoot}. Its mounts
 * exist only in its own mount namespace. Not thread-safe, but different hosts may be used by different threads.
 */
final class SystemdHost
{
    /** Where every host sees the folder through which files are copied to it. */
    static final String SHARE = "/share";
    static final String STATE_DIR = "/var/lib/lockstep";

    private static final Path CGROUP = Path.of("/sys/fs/cgroup");
    private static final List<Path> CGROUP_ROOTS = Files.isDirectory(CGROUP.resolve("unified")) ?
        List.of(CGROUP.resolve("systemd"), CGROUP.resolve("unified")) : List.of(CGROUP);

    private final String name;
    private final Path dir;
    private final Path share;
    private final String cgroup;
    private final CommandRunner commands;
    private final TestDisk disk;
    private String layers = DebianRoot.DIR.toString();
    private Process nspawn;
    private ProcessHandle init;

    SystemdHost(final Instance instance, final String name, final Path share)
    {
        this.name = name;
        this.share = share;
        dir = instance.dir().resolve("disks").resolve(name);
        cgroup = "lockstep-chaos-" + Integer.toHexString(instance.dir().hashCode()) + "-" + name;
        commands = new CommandRunner(instance.log(name + "-commands"));
        disk = new TestDisk(commands, dir.resolve("state.ext4"), () -> file(STATE_DIR));
    }

    String name()
    {
        return name;
    }

    /** The disk that holds {@link #STATE_DIR}. */
    TestDisk disk()
    {
        return disk;
    }

    /** @param hosts the text of its {@code /etc/hosts}. */
    void create(final String hosts)
    {
        final Path etc = dir.resolve("upper").resolve("etc");
        TextFile.write(etc.resolve("hosts"), hosts);
        TextFile.write(etc.resolve("hostname"), name + "\n");
        TextFile.write(etc.resolve("resolv.conf"), "");
        TextFile.write(etc.resolve("nsswitch.conf"), "hosts: files\n");
        TextFile.write(etc.resolve("machine-id"), UUID.randomUUID().toString().replace("-", "") + "\n");
        disk.format();
    }

    /** Adds a drop-in file to all of Lockstep's units. Call it before the boot. */
    void addJavaOption(final String option)
    {
        TextFile.write(dir.resolve("upper/etc/systemd/system/lockstep-.service.d/java.conf"),
            "[Service]\nEnvironment=JAVA_TOOL_OPTIONS=" + option + "\n");
    }

    /** Call it before the boot. */
    void addSshLayer()
    {
        layers = DebianRoot.SSH_LAYER + ":" + DebianRoot.DIR;
    }

    /** Returns once systemd runs. */
    void boot()
    {
        removeCgroups();
        final List<String> command = new ArrayList<>(List.of("setsid", "unshare", "--mount", "sh", "-ec", """
            name=$0 dir=$1 base=$2 share=$3 image=$4 network=$5 java=$6
            shift 6
            for cgroup; do mkdir -p "$cgroup"; echo $$ > "$cgroup/cgroup.procs"; done
            cd "$dir"
            mkdir -p work root state
            mount -t overlay overlay -o "lowerdir=$base,upperdir=upper,workdir=work" root
            mount -o loop "$image" state
            rm -rf state/lost+found
            exec systemd-nspawn --boot --quiet -D root -M "$name" --register=no --keep-unit --resolv-conf=off \
            --link-journal=no --console=passive --network-namespace-path="$network" --capability=CAP_NET_ADMIN \
            --bind "$share:%s" --bind "$dir/state:%s" --bind-ro "$java:/usr/lib/jvm/launcher"
            """.formatted(SHARE, STATE_DIR), name, dir.toString(), layers, share.toString(),
            disk.image().toString(), TestNetwork.namespace(name), System.getProperty("java.home")));
        CGROUP_ROOTS.forEach((root) -> command.add(root.resolve(cgroup).toString()));
        nspawn = commands.start(command);
        Await.until(Await.TIMEOUT_MS, () -> !nspawn.isAlive() || findInit());
        if (!nspawn.isAlive() || null == init)
        {
            throw new CommandFailure(name + " does not boot; see its log, " + name + "-commands.log");
        }
    }

    private boolean findInit()
    {
        init = nspawn.children().filter((child) -> Files.exists(root(child).resolve("run/systemd/private")))
            .findFirst().orElse(null);
        return null != init;
    }

    private static Path root(final ProcessHandle process)
    {
        return Path.of("/proc", Long.toString(process.pid()), "root");
    }

    /** A file of the running host, as this process sees it. */
    Path file(final String path)
    {
        return root(init).resolve(path.substring(1));
    }

    /** Runs a shell script as root, which must succeed. */
    void run(final String script)
    {
        commands.run(inside(script));
    }

    /** The output of a shell script, which is also kept in the log of this name. */
    List<String> output(final String logName, final String script)
    {
        return commands.output(logName, inside(script));
    }

    List<String> inside(final String script)
    {
        return List.of("nsenter", "-t", Long.toString(init.pid()), "-m", "-u", "-i", "-n", "-p", "-r", "-w",
            "env", "-i", "PATH=/usr/sbin:/usr/bin", "HOME=/root", "LANG=C.UTF-8", "sh", "-ec", "cd; " + script);
    }

    /** The main process of a unit. Its other processes are children of that one. */
    Optional<ProcessHandle> mainProcess(final String unit)
    {
        return null == init ? Optional.empty() : init.children().filter((child) -> isIn(child, unit)).findFirst();
    }

    private static boolean isIn(final ProcessHandle process, final String unit)
    {
        try
        {
            return Files.readString(root(process).resolveSibling("cgroup")).contains("/" + unit + ".service");
        }
        catch (final IOException ex)
        {
            // The process has just exited.
            return false;
        }
    }

    boolean isUp()
    {
        return null != init;
    }

    /** Kills every process of the host at once. */
    void kill()
    {
        if (null != init)
        {
            init.destroyForcibly();
            init = null;
            nspawn.onExit().join();
            removeCgroups();
        }
    }

    /** Control groups outlive the namespaces. */
    private void removeCgroups()
    {
        CGROUP_ROOTS.forEach((root) -> removeCgroup(root.resolve(cgroup).toFile()));
    }

    /** Runs no program, so that it also works after an interrupt. A group's files go with it. */
    private static boolean removeCgroup(final File group)
    {
        Stream.ofNullable(group.listFiles(File::isDirectory)).flatMap(Stream::of).forEach(SystemdHost::removeCgroup);
        return group.delete();
    }
}
