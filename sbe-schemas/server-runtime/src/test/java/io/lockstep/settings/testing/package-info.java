/** For the tests of other modules. */
package io.lockstep.settings.testing;
