/** What the core remembers of money commands: their ids and their holds. */
package io.lockstep.core.money;
