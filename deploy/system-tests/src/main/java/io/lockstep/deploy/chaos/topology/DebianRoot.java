package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Programs;
import io.lockstep.deploy.process.Progress;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The root file system that all test hosts share: Debian 12 with systemd, and the Java 17 that earlier releases depend
 * on. Debian 12 has no Java 25, so each host mounts the launcher's. The root is built once. Stateless.
 */
public final class DebianRoot
{
    static final Path DIR = Path.of("/var/cache/lockstep/base");
    /** A layer above {@link #DIR} with sshd, sudo and an operator's account. */
    static final Path SSH_LAYER = DIR.resolveSibling("ssh");

    /** Each program with its Debian package. */
    private static final Map<String, String> PROGRAMS = Map.of(
        "debootstrap", "debootstrap", "systemd-nspawn", "systemd-container", "nft", "nftables",
        "mkfs.ext4", "e2fsprogs", "xfs_io", "xfsprogs", "vde_switch", "vde-switch", "wirefilter", "vde-wirefilter");

    private DebianRoot()
    {
    }

    /** Builds the root unless it exists. This needs Debian's mirror, so call it outside {@link NamespaceIsolation}. */
    public static void prepare(final Progress progress)
    {
        final List<String> missing =
            PROGRAMS.keySet().stream().filter((name) -> !Programs.has(name)).map(PROGRAMS::get).sorted().toList();
        if (!missing.isEmpty())
        {
            throw new CommandFailure("test hosts need more programs: apt-get install " + String.join(" ", missing));
        }
        if (!Files.exists(DIR))
        {
            final Path log = DIR.resolveSibling("debootstrap.log");
            TextFile.write(log, "");
            progress.say("building a Debian root in " + DIR + " once, which takes minutes; log: " + log);
            new CommandRunner(log).run("flock", DIR + ".lock", "unshare", "--mount", "sh", "-ec", """
                [ ! -e "$0" ] || exit 0
                rm -rf "$0.new"
                debootstrap --variant=minbase \
                --include=systemd,systemd-sysv,dbus,nftables,iproute2,procps,adduser,curl,ca-certificates \
                bookworm "$0.new"
                mount -t proc proc "$0.new/proc"
                DEBIAN_FRONTEND=noninteractive chroot "$0.new" \
                apt-get install -y --no-install-recommends openjdk-17-jre-headless
                umount "$0.new/proc"
                mv "$0.new" "$0"
                """, DIR.toString());
        }
    }

    /** Builds the layer unless it exists. Call it after {@link #prepare}. No service starts during the build. */
    public static void prepareSsh(final Progress progress)
    {
        if (!Programs.has("ssh") || !Programs.has("ssh-keygen"))
        {
            throw new CommandFailure("cluster apply needs more programs: apt-get install openssh-client");
        }
        if (!Files.exists(SSH_LAYER))
        {
            final Path log = DIR.resolveSibling("ssh.log");
            TextFile.write(log, "");
            progress.say("adding sshd in " + SSH_LAYER + " once; log: " + log);
            new CommandRunner(log).run("flock", DIR + ".lock", "unshare", "--mount", "sh", "-ec", """
                [ ! -e "$0" ] || exit 0
                rm -rf "$0.new"
                mkdir -p "$0.new/upper" "$0.new/work" "$0.new/root"
                cd "$0.new"
                mount -t overlay overlay -o "lowerdir=$1,upperdir=upper,workdir=work" root
                mount -t proc proc root/proc
                printf '#!/bin/sh\\nexit 101\\n' > root/usr/sbin/policy-rc.d
                chmod 755 root/usr/sbin/policy-rc.d
                DEBIAN_FRONTEND=noninteractive chroot root sh -ec "
                  apt-get update
                  apt-get install -y --no-install-recommends openssh-server sudo
                  systemctl disable ssh
                  rm /usr/sbin/policy-rc.d /etc/ssh/ssh_host_*
                  useradd -m -p '*' $2
                  echo '$2 ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/$2"
                umount root/proc root
                mv upper "$0"
                rm -rf "$0.new"
                """, SSH_LAYER.toString(), DIR.toString(), SshAccess.USER);
        }
    }
}
