/** The commands that serve the developer of a trading bot. */
package io.lockstep.deploy.command.bots;
