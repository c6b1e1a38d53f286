/** JSON as plain collections. A module that uses this package must declare its own dependency on jackson-core. */
package io.lockstep.json;
