/**
 * Reads configuration and key files. {@link io.lockstep.settings.TextFile} decodes what editors save,
 * {@link io.lockstep.settings.Settings} holds the keys that a process takes.
 */
package io.lockstep.settings;
