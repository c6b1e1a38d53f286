/** Unpacks the data of earlier releases, for the tests that open it. */
package io.lockstep.restore.testing;
