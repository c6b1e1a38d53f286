/** The rules that depend on the feature level. The package depends on nothing, so the core may use it. */
package io.lockstep.feature;
