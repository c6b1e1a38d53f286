/** Installs a prepared backup, and sets the data of the lost history aside. */
package io.lockstep.deploy.restore;
