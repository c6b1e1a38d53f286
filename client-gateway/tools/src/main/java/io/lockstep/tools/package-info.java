/**
 * The clients that all tools share: the launcher, the benchmarks, the system tests and the live market. Those named
 * {@code Client} block, so a path that is measured uses a {@code Connection} or {@code ExchangeClient} instead. This
 * package is not a released API.
 */
package io.lockstep.tools;
