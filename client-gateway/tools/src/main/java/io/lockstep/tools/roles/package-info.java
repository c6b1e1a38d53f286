/**
 * The one description of an exchange's roles and their settings. {@code up}, the bundles, the package, Compose, Helm,
 * the benchmarks and the fault harness each supply a {@link io.lockstep.tools.roles.Placement}, and nothing else.
 */
package io.lockstep.tools.roles;
