package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.process.Programs;

import java.util.List;

/** What a topology must provide, so that a fault can be injected. */
public enum Facility
{
    /** Nodes with a leader timeout that is longer than any pause. They must be started so. */
    LONG_LEADER_TIMEOUT,
    PROCESSES,
    NETWORK("nft"),
    DISKS("mkfs.ext4", "fallocate"),
    POWER("mkfs.ext4", "xfs_io"),
    /** Hosts on which the package is installed. */
    PACKAGE,
    /** Nodes whose wall clock can be set. They must be started so, and are slower. */
    CLOCKS("faketime");

    private final List<String> programs;

    Facility(final String... programs)
    {
        this.programs = List.of(programs);
    }

    public List<String> missingPrograms()
    {
        return programs.stream().filter((name) -> !Programs.has(name)).toList();
    }
}
