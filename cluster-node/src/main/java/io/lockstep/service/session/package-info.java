/**
 * Who sent a command: principals, their roles and their sessions.
 */
package io.lockstep.service.session;
