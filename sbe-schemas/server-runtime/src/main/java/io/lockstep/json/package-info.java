/** JSON as plain collections. A module that uses it names jackson-core itself. */
package io.lockstep.json;
