/** Wrappers for the JDK calls whose checked exceptions every caller would handle alike. */
package io.lockstep.util;
