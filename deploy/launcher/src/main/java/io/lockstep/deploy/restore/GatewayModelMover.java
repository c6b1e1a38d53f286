package io.lockstep.deploy.restore;

import io.lockstep.client.HistoryMark;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.Rule;

import java.nio.file.Files;
import java.nio.file.Path;

/** Sets a stopped gateway's model file and history mark aside, because they hold the lost history. */
public final class GatewayModelMover
{
    private static final String KEY = "model.file";

    private GatewayModelMover()
    {
    }

    /** The model file that a gateway's properties name. */
    public static Path modelFile(final ProcessProperties gateway)
    {
        return gateway.requireOwn(KEY, gateway.find(KEY, Rule.path())
            .orElseGet(() -> Path.of(gateway.get("api.keys.file", Rule.path()) + ".model")));
    }

    /** Acts once for each restore. */
    public static void setAside(final Path model, final String restoreId, final Progress progress)
    {
        final Path kept = move(model, restoreId);
        move(Path.of(model + HistoryMark.GATEWAY_SUFFIX), restoreId);
        progress.say(Files.exists(kept) ? "the gateway's earlier model is in " + kept : "there is no " + model);
    }

    private static Path move(final Path file, final String restoreId)
    {
        final Path kept = file.resolveSibling(file.getFileName() + ".before-" + restoreId);
        if (Files.exists(file) && !Files.exists(kept))
        {
            DurableFiles.move(file, kept);
        }
        return kept;
    }
}
