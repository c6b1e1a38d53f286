/**
 * Patched builds of the core: with planted bugs that the tests must find, and with small limits that tests can reach.
 */
package io.lockstep.core.simulation;
