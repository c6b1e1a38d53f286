/** The commands that call the admin routes of a gateway. */
package io.lockstep.deploy.command.admin;
