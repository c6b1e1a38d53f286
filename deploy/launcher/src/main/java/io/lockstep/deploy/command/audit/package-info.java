/** The commands that read, check and export the records. */
package io.lockstep.deploy.command.audit;
