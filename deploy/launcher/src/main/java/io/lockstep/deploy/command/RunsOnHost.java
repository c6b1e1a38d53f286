package io.lockstep.deploy.command;

import io.lockstep.deploy.hosts.Role;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a command that needs the files of a certain host of a cluster. {@link HostRouter} takes it there. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface RunsOnHost
{
    /** Which of the role's hosts the operator's machine picks. */
    enum Choice
    {
        FIRST,
        /** The first whose process is ready. */
        READY,
        EACH,
        /** The bridges that write a shard of the store which is the command's first parameter. */
        WRITERS,
        /** Those at which a shard of that store has halted. */
        HALTED,
        /** The bridge that writes the first shard. */
        CQL_WRITER,
        KAFKA_WRITER
    }

    Role role();

    /** Completes "because". */
    String reason();

    Choice choice() default Choice.FIRST;

    /** Whether the command writes into the role's data, which only the services' user may own. */
    boolean writesData() default false;
}
