/**
 * The {@code demo} and {@code smoke} commands: end-to-end scenarios in which every step is asserted against a running
 * exchange.
 */
package io.lockstep.deploy.demo;
