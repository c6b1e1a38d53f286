package io.lockstep.node;

import io.aeron.driver.MediaDriver;
import io.lockstep.net.MediaDrivers;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.node.security.Principals;
import io.lockstep.service.session.Role;
import io.lockstep.settings.SettingsException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The main class of {@code lockstep unbar}. It runs on a node's machine. */
@Command(name = "BarLifter", mixinStandardHelpOptions = true, description = "Accepts all barred commands again.")
public final class BarLifter implements Runnable
{
    @Parameters(paramLabel = "CONFIG.properties")
    private Path config;

    @Parameters(paramLabel = "PRINCIPAL")
    private String principal;

    private BarLifter()
    {
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(NodeTool.of(new BarLifter(), (ex) -> System.err.println(ex.getMessage())).execute(args));
    }

    @Override
    public void run()
    {
        lift(NodeConfiguration.read(config), principal);
        System.out.println("no command is barred");
    }

    /** @param principalId one with the role ADMIN in the node's principals file. */
    public static void lift(final NodeConfiguration node, final String principalId)
    {
        final ChallengeResponse key = Principals.read(node.principalsFile()).credentials(principalId, Role.ADMIN);
        if (null == key)
        {
            throw new SettingsException("--principal: must have the role ADMIN in " + node.principalsFile() + ", not " +
                principalId);
        }
        try (MediaDriver driver =
            MediaDriver.launch(node.udp().configure(MediaDrivers.context(node.aeronDirectoryName() + "-unbar")));
            CommandSession session = CommandSession.connect(
                driver.aeronDirectoryName(), node.ingressEndpoints(), node.self().host(), key,
                TimeUnit.MINUTES.toNanos(1)))
        {
            session.setCommandBar(0);
        }
    }
}
