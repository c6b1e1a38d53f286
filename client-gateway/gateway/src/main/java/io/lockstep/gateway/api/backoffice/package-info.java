/** The back office's reads: accounts, orders, money, reference data and the audit trail. */
package io.lockstep.gateway.api.backoffice;
