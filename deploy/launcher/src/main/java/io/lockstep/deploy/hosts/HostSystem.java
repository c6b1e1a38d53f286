package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;

/** The machine on which a bundle is installed. Tests replace it. */
public interface HostSystem
{
    /** The real machine. */
    HostSystem LOCAL = new HostSystem()
    {
        @Override
        public Path root()
        {
            return Path.of("/");
        }

        @Override
        public Result run(final String... command)
        {
            try
            {
                final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
                process.getOutputStream().close();
                final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                return new Result(0 == process.onExit().join().exitValue(), output.strip());
            }
            catch (final IOException ex)
            {
                return new Result(false, ex.getMessage());
            }
        }

        @Override
        public boolean hasAddress(final String address)
        {
            try
            {
                return null != NetworkInterface.getByInetAddress(InetAddress.getByName(address));
            }
            catch (final IOException ex)
            {
                throw new CommandFailure("cannot list this host's addresses: " + ex.getMessage(), ex);
            }
        }

        @Override
        public String owner(final Bundle.Access access)
        {
            return Bundle.Access.SERVICE == access ? "lockstep" : "root";
        }
    };

    /** How a program ended, and what it printed. */
    record Result(boolean isSuccess, String output)
    {
    }

    Path root();

    Result run(String... command);

    boolean hasAddress(String address);

    /** The name of the user that owns such files. */
    String owner(Bundle.Access access);

    /**
     * Starts, restarts or reloads a unit. A failure quotes the unit's log, because systemctl gives no cause.
     *
     * @param cure follows the message; it may be empty.
     */
    default void activate(final String verb, final String unit, final String cure)
    {
        final String since = "@" + Instant.now().getEpochSecond();
        final Result result = run("systemctl", verb, unit);
        if (!result.isSuccess())
        {
            run("journalctl", "--sync");
            final Result log = run("journalctl", "-q", "-o", "cat", "-n", "20", "--since", since, "-u", unit);
            throw new CommandFailure(("systemctl " + verb + " " + unit + " failed:\n" +
                (log.isSuccess() && !log.output().isEmpty() ? log : result).output() + "\n" + cure).strip());
        }
    }

    /** @throws CommandFailure if the program fails. */
    default void require(final String... command)
    {
        final Result result = run(command);
        if (!result.isSuccess())
        {
            throw new CommandFailure(String.join(" ", command) + " failed: " + result.output());
        }
    }
}
