/** Assembles the package during the Maven build: jars, class paths, licences, SBOM and archive. */
package io.lockstep.deploy.pack;
