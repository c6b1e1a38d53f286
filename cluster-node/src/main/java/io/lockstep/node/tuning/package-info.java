/** How a node's threads are placed, sleep and wake, and when they fsync. */
package io.lockstep.node.tuning;
