package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.jvm.CdsArchives;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Locates the cache that all instances share: jar copies and class-data sharing (CDS) archives. It may be deleted while
 * no process runs. Stateless.
 */
final class CacheDirLocator
{
    private CacheDirLocator()
    {
    }

    static Path jars(final SourceTree sources, final Instance instance)
    {
        return folder(sources, instance).resolve("lib");
    }

    static CdsArchives archives(final SourceTree sources, final Instance instance)
    {
        return new CdsArchives(folder(sources, instance).resolve("classes"), instance.tmp());
    }

    /** Falls back to the instance directory if the user cannot write to the shared location. */
    private static Path folder(final SourceTree sources, final Instance instance)
    {
        final Path shared = sources.defaultInstanceDir().resolveSibling("cache");
        Path existing = shared;
        while (null != existing && !Files.exists(existing))
        {
            existing = existing.getParent();
        }
        return null != existing && Files.isWritable(existing) ? shared : instance.dir().resolve("cache");
    }
}
