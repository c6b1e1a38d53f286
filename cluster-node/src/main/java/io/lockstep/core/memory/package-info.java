/** Off-heap memory for records that exist by the million. Only this package uses raw addresses. */
package io.lockstep.core.memory;
