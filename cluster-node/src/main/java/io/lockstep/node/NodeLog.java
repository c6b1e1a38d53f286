package io.lockstep.node;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the node's logger. It is a separate class so that the process can configure Logback before first use. */
final class NodeLog
{
    static final Logger LOG = LoggerFactory.getLogger("io.lockstep.node");

    private NodeLog()
    {
    }
}
