/** Where the exchange of a fault run lives: local processes or installed test hosts, with their network and disks. */
package io.lockstep.deploy.chaos.topology;
