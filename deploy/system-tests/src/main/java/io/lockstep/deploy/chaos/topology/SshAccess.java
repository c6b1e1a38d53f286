package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.parts.TextFile;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;

/** The keys and the configuration with which an operator logs on to the test hosts. They last for one run. */
final class SshAccess
{
    /** It is not root, and may run sudo. */
    static final String USER = "deployer";

    private final Path dir;

    SshAccess(final Path dir, final CommandRunner commands)
    {
        this.dir = dir;
        TextFile.write(dir.resolve("config"), """
            User %1$s
            IdentityFile %2$s/user
            IdentitiesOnly yes
            IdentityAgent none
            UserKnownHostsFile %2$s/known_hosts
            StrictHostKeyChecking yes
            BatchMode yes
            """.formatted(USER, dir));
        commands.run("sh", "-ec", """
            cd "$0"
            ssh-keygen -q -t ed25519 -N '' -f user
            ssh-keygen -q -t ed25519 -N '' -f host
            echo "* $(cat host.pub)" > known_hosts""", dir.toString());
    }

    /** The value of {@code --ssh}. */
    String command()
    {
        return "ssh -F " + dir.resolve("config");
    }

    /** Starts sshd, which listens only in the host's own network namespace. */
    void open(final SystemdHost host)
    {
        host.run("""
            (umask 077; echo '%s' > /etc/ssh/ssh_host_ed25519_key)
            echo '%s' > /etc/ssh/authorized_keys
            printf 'AuthorizedKeysFile /etc/ssh/authorized_keys\\nUsePAM no\\n' > /etc/ssh/sshd_config.d/test.conf
            systemctl enable --now ssh""".formatted(read("host"), read("user.pub")));
    }

    private String read(final String name)
    {
        return UncheckedIo.get(() -> Files.readString(dir.resolve(name))).strip();
    }
}
