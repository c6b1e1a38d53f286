/** The options and base classes that the commands share. Each package below is one group of commands. */
package io.lockstep.deploy.command;
