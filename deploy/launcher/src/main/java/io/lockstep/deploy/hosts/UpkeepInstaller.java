package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.Bundle.Access;
import io.lockstep.deploy.hosts.Bundle.Content;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import static io.lockstep.deploy.hosts.ClusterDescription.BACKUP_TO;
import static io.lockstep.deploy.hosts.ClusterDescription.EVENT_ARCHIVE;
import static io.lockstep.deploy.hosts.ClusterDescription.NONE;

/**
 * Gives a host's units the event archive and the backups' destination. The first node makes the backups, and the first
 * bridge runs {@code verify}. Not thread-safe.
 */
final class UpkeepInstaller
{
    static final String BACKUP_TIMER = "lockstep-backup.timer";
    static final String VERIFY_TIMER = "lockstep-verify.timer";

    private final HostSystem system;
    private final Bundle bundle;
    private final ClusterDescription cluster;

    UpkeepInstaller(final HostSystem system, final Bundle bundle)
    {
        this.system = system;
        this.bundle = bundle;
        this.cluster = bundle.cluster();
    }

    static List<String> warnings(final ClusterDescription cluster)
    {
        final List<String> lines = new ArrayList<>();
        if (NONE.equals(cluster.values().get(EVENT_ARCHIVE)))
        {
            lines.add("warning: --event-archive none is unsafe: the events fill the nodes' disks");
        }
        if (NONE.equals(cluster.values().get(BACKUP_TO)))
        {
            lines.add("warning: --backup-to none is unsafe: the loss of the nodes' disks loses all data");
        }
        return lines;
    }

    static String dropIn(final String unit)
    {
        return "/etc/systemd/system/" + unit + ".d/lockstep-cluster.conf";
    }

    /** The timers that this host must run. */
    List<String> timers()
    {
        return timers(cluster, bundle.host());
    }

    static List<String> timers(final ClusterDescription cluster, final String host)
    {
        final List<String> timers = new ArrayList<>();
        if (cluster.destination(BACKUP_TO).isPresent() && 0 == cluster.hosts(Role.NODE).indexOf(host))
        {
            timers.add(BACKUP_TIMER);
        }
        if (cluster.values().containsKey(BACKUP_TO) && 0 == cluster.hosts(Role.BRIDGE).indexOf(host))
        {
            timers.add(VERIFY_TIMER);
        }
        return timers;
    }

    /** @param report gets a line for each change. */
    void installDropIns(final Consumer<String> report)
    {
        final Optional<String> archive =
            cluster.destination(EVENT_ARCHIVE).filter((folder) -> bundle.roles().contains(Role.NODE));
        final Optional<String> backup = backupDestination().map((destination) ->
            "Environment=LOCKSTEP_BACKUP_FOLDER=" + destination +
            (destination.startsWith("/") ? " LOCKSTEP_BACKUP_MOUNTED=true" : ""));
        final boolean hasNodeChanged =
            install(Role.NODE.unit(), archive.map((folder) -> "ReadWritePaths=-" + folder), report);
        final boolean hasBackupChanged = install("lockstep-backup.service", backup, report);
        // Reload even without a change, because an earlier run may have been interrupted before its reload.
        if (hasNodeChanged || hasBackupChanged || archive.isPresent() || backup.isPresent())
        {
            system.require("systemctl", "daemon-reload");
        }
    }

    private boolean install(final String unit, final Optional<String> line, final Consumer<String> report)
    {
        final String path = dropIn(unit);
        final Path file = HostFiles.at(system.root(), path);
        final boolean hasChanged;
        if (line.isEmpty())
        {
            hasChanged = UncheckedIo.get(() -> Files.deleteIfExists(file));
        }
        else
        {
            UncheckedIo.run(() -> Files.createDirectories(
                file.getParent(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x"))));
            final String text = "# Written by lockstep cluster join.\n[Service]\n" + line.get() + "\n";
            hasChanged = new FileInstaller(system).install(path, new Content(Access.PUBLIC, text));
        }
        if (hasChanged)
        {
            report.accept((line.isEmpty() ? "removed " : "wrote ") + path);
        }
        return hasChanged;
    }

    private Optional<String> backupDestination()
    {
        return cluster.destination(BACKUP_TO).filter((destination) -> timers().contains(BACKUP_TIMER));
    }
}
