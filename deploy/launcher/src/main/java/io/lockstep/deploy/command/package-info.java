/** The picocli commands. Dependencies point one way: command → parts, demo → instance, process. */
package io.lockstep.deploy.command;
