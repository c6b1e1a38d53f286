/** Atomic file operations, and the files of a restore, which the node writes and the launcher installs. */
package io.lockstep.restore;
