/** The read model's order lists, amendments, order rates and indexes. */
package io.lockstep.gateway.model.order;
