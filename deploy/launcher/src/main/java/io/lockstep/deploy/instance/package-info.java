/** One local installation in one directory: its files, ports and secrets. */
package io.lockstep.deploy.instance;
