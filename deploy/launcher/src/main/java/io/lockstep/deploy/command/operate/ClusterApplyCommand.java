package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.hosts.ClusterApplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** The {@code cluster apply} command: carries the stored description out on the hosts. */
@Command(
    name = "apply",
    sortOptions = false,
    description = "Install or change the cluster that DIR/cluster.properties describes, over ssh. It shows each " +
        "changed key, and then changes one host at a time: it checks the quorum, moves the leader, and waits until " +
        "the host is ready. It stops at the first failure. Run it again to continue.")
final class ClusterApplyCommand extends BaseCommand implements Runnable
{
    @Option(names = "--dir", required = true, paramLabel = "DIR", description = "The directory of cluster init.")
    private Path dir;

    @Option(names = "--package", paramLabel = "FILE.deb",
        description = "Upgrade to this package, or go back to it while the feature level allows that.")
    private Path deb;

    @Option(names = "--ssh", paramLabel = "COMMAND", defaultValue = "${env:LOCKSTEP_SSH:-ssh}",
        description = "The program and its options, such as 'ssh -l admin'. The user must be root, or may run sudo " +
            "without a password. Default: ${DEFAULT-VALUE}")
    private String ssh;

    @Option(names = "--dry-run", description = "Show the changes, make the checks, and change nothing.")
    private boolean isDryRun;

    @Option(names = "--no-start",
        description = "Start or restart no Lockstep process. Use it before a restore, and at a standby site.")
    private boolean isHeld;

    @Override
    public void run()
    {
        require(!ssh.isBlank(), "--ssh must name a program");
        require(!isDryRun || !isHeld, "--dry-run and --no-start exclude each other");
        final PrintWriter out = out();
        new ClusterApplier(dir, List.of(ssh.strip().split("\\s+")), (line) ->
        {
            out.println(line);
            out.flush();
        }).apply(deb, mode());
    }

    private ClusterApplier.Mode mode()
    {
        if (isHeld)
        {
            return ClusterApplier.Mode.HELD;
        }
        return isDryRun ? ClusterApplier.Mode.DRY_RUN : ClusterApplier.Mode.APPLY;
    }
}
