package io.lockstep.deploy.command.run;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StoreClaimer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.PrintWriter;

/**
 * The {@code down} command: stops all processes. A process that exceeds its shutdown timeout is killed and reported.
 */
@Command(
    name = "down",
    sortOptions = false,
    description = "Stop all processes of an instance: gateway, bridge, followers, leader, Kafka, Cassandra.")
public final class DownCommand extends InstanceCommand
{
    @Option(names = "--purge", description = "Also delete the instance's data, keys and logs. On the servers of " +
        "up --stores, delete the keyspace and topics that the instance has created.")
    private boolean purge;

    @Override
    public Integer call()
    {
        final Instance instance = instance();
        final PrintWriter out = out();
        if (!instance.exists())
        {
            out.println("nothing was set up in " + instance.dir());
            return 0;
        }
        final boolean clean = InstanceLock.whileHeld(instance, () ->
        {
            final LocalExchange exchange = exchange(instance);
            if (exchange.runningNames().isEmpty())
            {
                out.println("nothing is running in " + instance.dir());
                out.flush();
            }
            return exchange.down();
        });
        if (purge)
        {
            new StoreClaimer(SourceTree.find(), instance).release().forEach(out::println);
            out.println(instance.delete() ? "deleted " + instance.dir() :
                "deleted the instance, but kept unrelated files in " + instance.dir());
        }
        if (!clean)
        {
            out.println("a process had to be killed: see above, and its log" +
                (purge ? " (deleted)" : " in " + instance.log(Instance.KAFKA).getParent()));
        }
        return clean ? 0 : 1;
    }
}
