/** The workload that records every response and stream message, and checks this history against the events. */
package io.lockstep.deploy.checker;
