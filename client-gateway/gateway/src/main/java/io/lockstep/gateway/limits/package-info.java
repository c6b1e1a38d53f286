/** Per-client rate limiters: request weight per IP address, orders and fills per account, and query CPU time. */
package io.lockstep.gateway.limits;
