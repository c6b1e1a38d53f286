/**
 * FIX order entry and drop copy. Requests go to the HTTP routes' handlers. Reports of their effects come from the event
 * stream, so all sessions of an account get the same ones, at any gateway.
 */
package io.lockstep.gateway.fix.order;
