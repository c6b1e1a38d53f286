/** Enums, limits, ids and arithmetic on money. This package imports no other package of the core. */
package io.lockstep.core.types;
