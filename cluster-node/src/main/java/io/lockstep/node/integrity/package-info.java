/**
 * Verifies a node's files, and repairs them from a local copy or from its peers. A node that cannot prove its data does
 * not vote, lead or serve it, and damage is never taken for a torn write.
 */
package io.lockstep.node.integrity;
