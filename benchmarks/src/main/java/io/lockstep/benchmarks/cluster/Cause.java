package io.lockstep.benchmarks.cluster;

/** A reason why an order was slow. If several apply, the first one counts, because it explains the later ones. */
enum Cause
{
    SAFEPOINT("safepoint"),
    FSYNC("fsync"),
    FILE_WRITE("file write"),
    COMPILATION("compilation"),
    PAGE_FAULT("page faults"),
    /** One thread ran for the whole time. */
    RUNNING("running"),
    /** A thread was runnable, and waited for a core. */
    SCHEDULER("scheduler"),
    /** No traced thread explains the time: a sleep, the kernel's own work, or the hypervisor. */
    OTHER("other");

    final String text;

    Cause(final String text)
    {
        this.text = text;
    }
}
