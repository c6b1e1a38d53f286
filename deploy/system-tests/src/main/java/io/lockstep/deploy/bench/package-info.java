/** The benchmarks that start or sample a whole exchange. The launcher parses their options. */
package io.lockstep.deploy.bench;
