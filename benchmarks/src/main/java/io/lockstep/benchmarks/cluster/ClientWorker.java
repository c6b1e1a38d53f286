package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.BenchResult;
import io.lockstep.benchmarks.replay.EngineRequestLoop;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The process of one cluster's {@link BenchClient}, so that each has its own compiled code and its own processor time.
 * It answers each line "SIDE FLOW LOAD NANOSECONDS" with a {@link BenchResult}, until its input ends.
 */
final class ClientWorker
{
    private static final long KEEP_ALIVE_MS = 100;
    private static final String END = "";

    private ClientWorker()
    {
    }

    static List<String> command(
        final String classpath, final ClusterAddress address, final ClusterSettings settings,
        final Collection<OrderFlow> flows)
    {
        return ChildJvm.command(List.of("-Xms512m", "-Xmx1g"), classpath, ClientWorker.class,
            address.ingressEndpoints(), address.keyFile().toString(),
            Boolean.toString(settings.isSleeping()), Integer.toString(settings.datagramBytes()),
            flows.stream().map(OrderFlow::name).collect(Collectors.joining(",")));
    }

    /** The arguments are those of {@link #command}. */
    public static void main(final String[] args) throws InterruptedException
    {
        final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        final Thread reader = new Thread(() ->
        {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(requests::add);
            requests.add(END);
        }, "requests");
        reader.setDaemon(true);
        reader.start();
        try (BenchClient client = new BenchClient(
            new ClusterAddress(args[0], Path.of(args[1])), Boolean.parseBoolean(args[2]),
            Integer.parseInt(args[3]), Stream.of(args[4].split(",")).map(OrderFlow::valueOf).toList()))
        {
            System.out.println(EngineRequestLoop.READY);
            for (String request = null; !END.equals(request);
                request = requests.poll(KEEP_ALIVE_MS, TimeUnit.MILLISECONDS))
            {
                if (null != request)
                {
                    System.out.println(run(client, request.split(" ")).toLine());
                }
                client.keepAlive();
            }
        }
    }

    private static BenchResult run(final BenchClient client, final String[] words)
    {
        final BenchCase slice = new BenchCase(OrderFlow.valueOf(words[1]), BenchLoad.valueOf(words[2]));
        return client.run(client.session(BenchSide.valueOf(words[0]), slice.flow()), slice, Long.parseLong(words[3]));
    }
}
