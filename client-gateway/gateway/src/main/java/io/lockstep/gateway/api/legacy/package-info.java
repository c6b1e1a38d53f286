/** The legacy API's routes for orders and transfers, which have their own field names and error format. */
package io.lockstep.gateway.api.legacy;
