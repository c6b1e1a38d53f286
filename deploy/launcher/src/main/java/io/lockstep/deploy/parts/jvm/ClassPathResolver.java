package io.lockstep.deploy.parts.jvm;

import java.nio.file.Path;
import java.util.List;

/** Resolves the class path of a module, which is identified by its path in the source tree. */
public interface ClassPathResolver
{
    /** The jars of a third-party server that consists of Maven artifacts only. */
    List<Path> ofServer(String module);

    /** The jars of a Lockstep module, its own jar first. */
    List<Path> ofProcess(String module);
}
