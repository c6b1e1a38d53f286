/** The commands that start, inspect and stop an exchange on this machine. */
package io.lockstep.deploy.command.run;
