/** The Logback extension that every process uses. Not part of the client's API. */
package io.lockstep.logging;
