/**
 * The clients that all tools share: the launcher, the benchmarks, the system tests and the live market. They block and
 * allocate, so a path that is measured uses {@code ExchangeClient} or its own transport instead. This package is not
 * a released API.
 */
package io.lockstep.tools;
