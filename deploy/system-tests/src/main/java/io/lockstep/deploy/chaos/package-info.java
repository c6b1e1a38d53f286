/** The fault harness. A run is a topology, a workload, faults and checks; each {@code chaos} command is a preset. */
package io.lockstep.deploy.chaos;
