/**
 * Connects Aeron Cluster to the core: decodes commands, records events, sends replies, and writes and reads snapshots.
 * Trading rules belong in the core. All code runs on the service thread unless a comment says otherwise.
 */
package io.lockstep.service;
