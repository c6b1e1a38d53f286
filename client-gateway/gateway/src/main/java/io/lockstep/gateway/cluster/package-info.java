/**
 * The gateway's side of the cluster. One agent thread owns the session and the read model. Commands and reads reach it
 * through a bounded queue, and their futures complete on that thread.
 */
package io.lockstep.gateway.cluster;
