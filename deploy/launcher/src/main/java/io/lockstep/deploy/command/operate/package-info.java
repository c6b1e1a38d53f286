/** The commands that set up hosts, and control nodes, markets and stores. */
package io.lockstep.deploy.command.operate;
