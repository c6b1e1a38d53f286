/** The fault model of a node's data directory, and the means to cause each of its faults. */
package io.lockstep.deploy.chaos.disk;
