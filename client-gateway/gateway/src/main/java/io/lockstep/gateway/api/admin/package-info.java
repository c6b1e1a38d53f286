/** The admin routes: genesis, reference data, accounts, halts, API keys and the data of the operations page. */
package io.lockstep.gateway.api.admin;
