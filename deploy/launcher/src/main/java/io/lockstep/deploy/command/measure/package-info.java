/** The commands that put an exchange under load or faults, and measure it. */
package io.lockstep.deploy.command.measure;
