/**
 * The event archive: a folder of immutable files that holds the events which the nodes have deleted. Nodes write it,
 * and the client's event tail reads it. {@code docs/operating/archive.md} specifies the format.
 */
package io.lockstep.sbe.archive;
