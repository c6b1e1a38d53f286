/**
 * Sends results and execution reports to client sessions.
 */
package io.lockstep.service.egress;
