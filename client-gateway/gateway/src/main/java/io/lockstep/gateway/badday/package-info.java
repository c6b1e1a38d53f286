/**
 * Bad days: faults that a gateway for testing injects into the traffic of one API key, and the audit of how its bot
 * copes. Nothing here touches the cluster's state or runs on another gateway.
 */
package io.lockstep.gateway.badday;
