/**
 * JSON as plain collections, and the shared settings of Jackson. A module that uses this package must declare its own
 * dependency on jackson-core, and for {@link io.lockstep.json.JsonNodes} on jackson-databind.
 */
package io.lockstep.json;
