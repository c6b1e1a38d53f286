/** The optional fields of an order: their table, their values, and their encoding. */
package io.lockstep.sbe.order;
