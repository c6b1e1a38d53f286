/** Typed views of the processes' status pages, of this release and of earlier ones. */
package io.lockstep.status;
