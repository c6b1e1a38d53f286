/** The faults of the harness, their plans, and the injectors that cause them and wait for the recovery. */
package io.lockstep.deploy.chaos.fault;
