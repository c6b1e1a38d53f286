/**
 * All node code that works around or depends on Aeron's internals. Each class is listed in docs/internals/aeron-
 * patches.md and must be reviewed when Aeron's version changes. The package depends on neither the node nor the
 * service.
 */
package io.lockstep.aeronpatch;
