package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.hosts.SecretRotator;
import io.lockstep.deploy.instance.Instance;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The {@code cluster rotate} command: makes new secrets, which {@code cluster apply} then puts in force. */
@Command(
    name = "rotate",
    sortOptions = false,
    description = "Make new secrets. The next cluster apply puts them in force in three rounds, in which the old and " +
        "the new ones overlap. Customers' API keys and SBE keys stay valid.")
final class ClusterRotateCommand extends BaseCommand implements Runnable
{
    @Option(names = "--dir", required = true, paramLabel = "DIR", description = "The directory of cluster init.")
    private Path dir;

    @Parameters(paramLabel = "NAME",
        description = "A principal; sealing for the sealing key; api-admin or api-cashier for those API keys; or " +
            "wireguard. Without any: node, gateway, bridge, feed, standby, admin, cashier and the other four.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--keep-old",
        description = "Accept the old secrets too until --finish, so that programs outside the cluster can follow.")
    private boolean keepsOld;

    @Option(names = "--finish", description = "Let the next cluster apply end the overlap of --keep-old.")
    private boolean isFinish;

    @Option(names = "--end-sbe-keys",
        description = "Also end the SBE keys that earlier secrets of the gateway have issued. Use it after a leak.")
    private boolean endsSbeKeys;

    @Option(names = "--url", paramLabel = "URL",
        description = "The gateway that lists the API keys, under the name in its certificate. Default: the first " +
            "gateway's address")
    private URI url;

    @Override
    public void run()
    {
        require(!isFinish || names.isEmpty() && !keepsOld && !endsSbeKeys && null == url, "--finish takes only --dir");
        require(null == url || url.toString().matches("https?://[^/]+") && null != url.getHost(),
            "--url: must be http:// or https://, a host and a port, not " + url);
        final PrintWriter out = out();
        final SecretRotator rotator = new SecretRotator(dir);
        if (isFinish)
        {
            rotator.finish();
        }
        else
        {
            final SecretRotator.Request request = new SecretRotator.Request(names, keepsOld, endsSbeKeys, url);
            out.println("made new secrets for " + String.join(", ", rotator.begin(request, out::println)));
            out.println("Programs outside the cluster, and a prepared site, need the new files of keys and tunnels " +
                "afterwards.");
        }
        out.println("Carry it out with: " + new Instance(dir).command("cluster apply"));
        out.flush();
    }
}
