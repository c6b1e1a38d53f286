/** The commands that back up, restore and reopen an exchange. */
package io.lockstep.deploy.command.recover;
