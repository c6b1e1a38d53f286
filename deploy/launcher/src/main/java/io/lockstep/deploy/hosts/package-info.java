/** An exchange on several hosts: its description, one bundle for each host, and the installation of a bundle. */
package io.lockstep.deploy.hosts;
