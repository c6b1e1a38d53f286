package io.lockstep.deploy.command.audit;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.TopicReader;
import io.lockstep.deploy.process.CommandFailure;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintWriter;
import java.util.regex.Pattern;

/** The {@code topic} command: prints the records of a Kafka topic. */
@Command(
    name = "topic",
    sortOptions = false,
    description = "Print records of a Kafka topic: offset, key, headers, value. Text is printed unchanged, binary " +
        "values as a decoded SBE header and hex.",
    footer = {"", "Example: deploy/lockstep topic balance.events --count 5"})
public final class TopicCommand extends InstanceCommand
{
    @Parameters(paramLabel = "NAME", description = "Topic, such as engine.outputs or balance.events. The " +
        "instance's kafka.prefix is added.")
    private String topic;

    @Option(names = "--from", paramLabel = "OFFSET", defaultValue = "0",
        description = "First offset in every partition; a negative value counts back from the end. Default: " +
            "${DEFAULT-VALUE}")
    private long fromOffset;

    @Option(names = "--count", paramLabel = "N", defaultValue = "20",
        description = "Maximum number of records to print. Default: ${DEFAULT-VALUE}")
    private int count;

    @Override
    public Integer call()
    {
        final Instance instance = instance();
        final StoreConnector stores = deployment().stores();
        final String name = topic.matches(Pattern.quote(stores.topic("")) + "\\w+\\..+") ? topic : stores.topic(topic);
        final PrintWriter out = out();
        try (TopicReader reader = new TopicReader(stores.kafkaSettings()))
        {
            final int printed = reader.read(name, fromOffset, count, (record) -> print(record, out));
            out.println("(" + printed + (1 == printed ? " record" : " records") +
                (printed == count ? "; see --count)" : ")"));
            out.flush();
            return 0;
        }
        catch (final KafkaException ex)
        {
            throw new CommandFailure("cannot read " + name + " from Kafka at " + stores.address(Instance.KAFKA) + ": " +
                ex.getMessage() + "; is it running? " + instance.command("status"), ex);
        }
    }

    private static void print(final ConsumerRecord<byte[], byte[]> record, final PrintWriter out)
    {
        final StringBuilder line = new StringBuilder();
        line.append(record.partition()).append('/').append(record.offset());
        line.append("  key=").append(RecordFormatter.of(record.key()));
        for (final Header header : record.headers())
        {
            line.append("  ").append(header.key()).append('=').append(RecordFormatter.of(header.value()));
        }
        line.append("  ").append(RecordFormatter.ofPayload(record.value()));
        out.println(line);
    }
}
