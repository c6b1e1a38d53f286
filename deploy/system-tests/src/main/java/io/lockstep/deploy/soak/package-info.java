/** The soak test: hours of trading on a temporary exchange, monitored by Prometheus. */
package io.lockstep.deploy.soak;
