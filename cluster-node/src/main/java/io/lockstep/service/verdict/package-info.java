/**
 * Stores the results of recent commands, so that a duplicate gets the same reply as the original.
 */
package io.lockstep.service.verdict;
