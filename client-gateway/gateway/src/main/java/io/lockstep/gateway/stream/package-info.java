/** Market data and user data streams: encodes read model changes and fans them out to the subscribers' event loops. */
package io.lockstep.gateway.stream;
