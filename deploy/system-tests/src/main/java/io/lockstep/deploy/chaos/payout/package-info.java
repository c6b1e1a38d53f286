/** A simulated payment system at each site, and the check of what it pays around disasters. */
package io.lockstep.deploy.chaos.payout;
