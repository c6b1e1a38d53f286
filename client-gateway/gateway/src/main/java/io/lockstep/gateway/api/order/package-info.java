/** The routes that place, change, cancel and query orders and order lists, with their parameters and JSON. */
package io.lockstep.gateway.api.order;
