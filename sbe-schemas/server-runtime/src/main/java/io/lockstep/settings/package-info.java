/**
 * Reads configuration and key files. {@link io.lockstep.settings.TextFile} decodes them, and
 * {@link io.lockstep.settings.Settings} declares the keys of a process.
 */
package io.lockstep.settings;
