package io.lockstep.deploy.soak;

import io.lockstep.deploy.command.measure.SoakCommand.AgeOptions;
import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.settings.ChangedDefault;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Gives the nodes of a new instance the data of an old exchange. Stateless. */
final class AgedInstance
{
    private static final int RELEASED_LEVEL = 8;

    private AgedInstance()
    {
    }

    static void addArchive(final Instance instance)
    {
        new EventArchiveLink(instance).set(instance.dir().resolve("event-archive"));
    }

    static void fill(final SourceTree sources, final Instance instance, final int days, final AgeOptions options)
    {
        addArchive(instance);
        final List<String> arguments = new ArrayList<>(List.of(
            Integer.toString(days), Integer.toString(options.megabytesPerDay()),
            Long.toString(instance.settings().chainId()),
            Integer.toString(null == options.release() ? FeatureLevel.LATEST : RELEASED_LEVEL),
            new EventArchiveLink(instance).folder().toString(),
            instance.defaults().valueOf(ChangedDefault.ARCHIVE_COMPRESSION)));
        IntStream.range(0, instance.settings().ports().nodes().size())
            .forEach((node) -> arguments.add(instance.data(Instance.node(node)).toString()));
        if (0 != Foreground.attached("ageing", ToolCommandFactory.ager(sources, arguments)))
        {
            throw new CommandFailure("cannot make an exchange that is " + days + " days old; see the error above");
        }
        instance.save(instance.settings(), instance.defaults().afterGenesis());
    }
}
