/** Builds the command line of a JVM: its class path, its heap and its class data archive. */
package io.lockstep.deploy.parts.jvm;
