/** Derives a node's cluster clock from the system clocks of the majority, and keeps a wrong clock from leading. */
package io.lockstep.node.clock;
