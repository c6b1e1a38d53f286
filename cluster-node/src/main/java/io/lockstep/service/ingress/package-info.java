/**
 * Admits, deduplicates and decodes commands, and passes them to the core.
 */
package io.lockstep.service.ingress;
