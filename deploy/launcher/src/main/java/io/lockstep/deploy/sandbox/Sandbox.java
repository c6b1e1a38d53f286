package io.lockstep.deploy.sandbox;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.Programs;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Creates the namespaces and relays for one bot. They end by themselves when the bot's process exits. */
public final class Sandbox
{
    private static final List<String> AS_ROOT = List.of("unshare", "--net", "--mount");
    /** The user keeps their own user id, and the inner relay keeps the capabilities to mount and to bind port 443. */
    private static final List<String> AS_USER =
        List.of("unshare", "--net", "--mount", "--user", "--map-current-user", "--keep-caps");

    private final SandboxFiles files;
    private final List<String> relayArguments;

    /**
     * @param dir holds the certificates and sockets.
     * @param botPid the process that will become the bot.
     */
    public Sandbox(final Path dir, final int gatewayPort, final long botPid)
    {
        files = new SandboxFiles(dir);
        relayArguments = List.of(Long.toString(botPid), UUID.randomUUID() + ".sock", Integer.toString(gatewayPort));
    }

    /**
     * Starts the relays, and returns the Bash commands that replace a shell with its arguments, inside the sandbox.
     *
     * @param program the bot's executable, near which a Python installation may be.
     * @throws CommandFailure if a program is missing, or the kernel forbids namespaces.
     */
    public String open(final String program)
    {
        for (final String tool : List.of("unshare", "nsenter", "setsid", "mount"))
        {
            if (!Programs.has(tool))
            {
                throw new CommandFailure("run needs Linux and the program " + tool + "; install util-linux");
            }
        }
        try
        {
            // Write the files first, because a bot in a container needs them even if the kernel forbids namespaces.
            files.update();
            final boolean isPrivileged = namespaceError(AS_ROOT).isEmpty();
            if (!isPrivileged)
            {
                requireUserNamespaces();
            }
            final long innerPid = startInnerRelay(isPrivileged ? AS_ROOT : AS_USER, program);
            final List<String> outer = java(OuterRelay.class);
            outer.add(Long.toString(innerPid));
            start("the relay to the gateway", detached(outer).directory(files.dir().toFile()));
            return SandboxEnvironment.script(files, System.getenv()) + "exec nsenter --target " + innerPid +
                (isPrivileged ? "" : " --user --preserve-credentials") + " --net --mount --wd -- \"$@\"\n";
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw new CommandFailure("cannot prepare " + files.dir() + ": " + ex, ex);
        }
    }

    private static void requireUserNamespaces() throws IOException
    {
        final String error = namespaceError(AS_USER);
        if (!error.isEmpty())
        {
            throw new CommandFailure("cannot create namespaces, so the command was not started (" + error + ").\n" +
                "  Without root, run needs util-linux 2.35 and unprivileged user namespaces. Check the sysctls\n" +
                "  user.max_user_namespaces, user.max_net_namespaces, kernel.unprivileged_userns_clone and\n" +
                "  kernel.apparmor_restrict_unprivileged_userns. For containers see docs/bots/README.md.");
        }
    }

    /** Returns the error of creating the namespaces, or an empty string if that succeeds. */
    private static String namespaceError(final List<String> unshare) throws IOException
    {
        final List<String> command = new ArrayList<>(unshare);
        command.add("true");
        final Process probe = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String message = probe.inputReader().readLine();
        final int exitCode = probe.onExit().join().exitValue();
        return 0 == exitCode ? "" : null == message ? "unshare exited with " + exitCode : message;
    }

    private long startInnerRelay(final List<String> unshare, final String program) throws IOException
    {
        final List<String> command = new ArrayList<>(unshare);
        command.addAll(List.of(
            "bash", "-c", SandboxFiles.resource("namespaces.sh"), "lockstep", files.dir().toString(), program));
        command.addAll(java(InnerRelay.class));
        return start("the sandbox", detached(command));
    }

    private List<String> java(final Class<?> main)
    {
        final List<String> command = new ArrayList<>(List.of(
            JavaHomes.ours().toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData", "-Xms8m", "-Xmx256m", "-Djava.net.preferIPv4Stack=true",
            "-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(relayArguments);
        return command;
    }

    /** In its own session a relay survives Ctrl-C, after which the bot still needs it to cancel its orders. */
    private static ProcessBuilder detached(final List<String> command)
    {
        final ProcessBuilder builder = new ProcessBuilder("setsid").redirectError(Redirect.INHERIT);
        builder.command().addAll(command);
        // The relays must not inherit these variables, which are meant for the bot.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return builder;
    }

    private static long start(final String name, final ProcessBuilder builder) throws IOException
    {
        final Process process = builder.start();
        if (process.inputReader().lines().noneMatch(Relays.READY::equals))
        {
            throw new CommandFailure(name + " failed, so the command was not started");
        }
        return process.pid();
    }
}
