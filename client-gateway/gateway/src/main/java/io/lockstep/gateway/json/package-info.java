/** Parses and writes JSON and decimal text. The rest of the gateway works with {@code long} mantissas. */
package io.lockstep.gateway.json;
