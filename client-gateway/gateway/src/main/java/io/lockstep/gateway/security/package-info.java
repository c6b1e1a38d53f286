/** Authentication and authorization of API clients: API keys, signatures, receive windows and listen keys. */
package io.lockstep.gateway.security;
