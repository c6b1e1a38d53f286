/** The changes of the audit trail as sentences. AuditChanges.java defines their events and fields. */

import { group, percent, trim } from './decimal.js';
import { shortKey } from './office.js';

const number = (value) => group(trim(String(value)));
const money = (amount, asset) => `${number(amount.replace('-', ''))} ${asset}`;
const range = (from, to) => `${number(from)} to ${number(to)}`;
const list = (...parts) => parts.filter(Boolean).join(', ');
const limit = (value) => (value === 0 ? 'unlimited' : value === -1 ? "the exchange's limit" : number(value));

const KEY_ACTIONS = {
  CREATE: 'Created', IMPORT: 'Imported', ROTATE: 'Replaced the secret of', CONFIGURE: 'Changed', RESTORE: 'Restored',
};
const CLOSURES = {
  NONE: 'Opened the exchange.', OPERATOR: 'Closed the exchange.', RESTORE: 'Closed the exchange for a restore.',
  SUPERSEDED: 'Closed the exchange, because another site has taken over.',
};
const APPROVAL_STATUSES = {
  WAITING: 'waits for a second person', PERMITTED: 'is approved, and may be sent again', APPLIED: 'has taken effect',
  DECLINED: 'is declined', EXPIRED: 'has expired',
};

function balanceText({ reason, accountId, asset, available, held, transferId, note }) {
  const sum = money(reason === 'WITHDRAWAL_SETTLE' ? held : available, asset);
  const account = `account ${accountId}`;
  const text = {
    DEPOSIT: `Deposited ${sum} into ${account}`,
    WITHDRAWAL: `Withdrew ${sum} from ${account}`,
    WITHDRAWAL_HOLD: `Held ${sum} of ${account} for a withdrawal`,
    WITHDRAWAL_SETTLE: `Marked a withdrawal of ${sum} from ${account} as paid`,
    WITHDRAWAL_RELEASE: `Returned ${sum} of an unpaid withdrawal to ${account}`,
    TRANSFER_OUT: `Transferred ${sum} out of ${account}`,
    TRANSFER_IN: `Transferred ${sum} into ${account}`,
    ADJUSTMENT: available.startsWith('-') ? `Debited ${sum} from ${account}` : `Credited ${sum} to ${account}`,
  }[reason];
  return text && `${text} (${list(`transfer id ${transferId}`, note && `note ${note}`)}).`;
}

function thresholdsText(rule) {
  const kinds = ['adjustments', 'withdrawals', 'deposits', 'transfers'].filter((kind) => rule[`${kind}Above`]);
  return list(...kinds.map((kind) => `${kind} above ${number(rule[`${kind}Above`])}`));
}

function approvalText(change) {
  const { approvalId, kind, status, apiKey, asset, amount, accountId, toAccountId } = change;
  const rule = () => `a rule for ${asset} (${thresholdsText(change) || 'no threshold'})`;
  const movement = (name, preposition) => () => (
    `${name} of ${money(amount, asset)} ${preposition} account ${accountId}`);
  const subject = {
    KEY: () => `the key ${shortKey(apiKey)}`,
    FENCE: () => 'lifting the payout fence',
    RULE: rule,
    TRANSFER_RULE: rule,
    ADJUSTMENT: amount?.startsWith('-') ? movement('a debit', 'from') : movement('a credit', 'to'),
    DEPOSIT: movement('a deposit', 'into'),
    WITHDRAWAL: movement('a withdrawal', 'from'),
    WITHDRAWAL_HOLD: movement('a withdrawal', 'from'),
    TRANSFER: () => `${movement('a transfer', 'from')()} to account ${toAccountId}`,
  }[kind];
  return subject && `Request ${approvalId}, ${subject()}, ${APPROVAL_STATUSES[status] ?? status}.`;
}

function siteText({ siteChange, siteEpoch, accountId, transferId }) {
  return {
    EPOCH_BEGUN: `Began the epoch ${siteEpoch}, after a restore or a promotion.`,
    KEYS_UNLOCKED: 'Unlocked the API keys.',
    FENCE_SET: 'Set the payout fence.',
    FENCE_LIFTED: 'Lifted the payout fence.',
    HOLDS_CONFIRMED: accountId ? `Marked the withdrawal ${transferId} of account ${accountId} as not paid.` :
      'Marked all unconfirmed withdrawals as not paid.',
  }[siteChange];
}

const SENTENCES = {
  AssetCreated: ({ asset, scale }) => `Added the asset ${asset}, with ${scale} decimals.`,
  InstrumentCreated: ({ symbol }) => `Added the market ${symbol}.`,
  InstrumentUpdated: (rules) => `Set the rules of ${rules.symbol}: ${list(
    `tick ${number(rules.tickSize)}`, `price ${range(rules.minPrice, rules.maxPrice)}`,
    `lot ${number(rules.lotSize)}`, `quantity ${range(rules.minQuantity, rules.maxQuantity)}`,
    `order value ${range(rules.minNotional, rules.maxNotional)}`, `${rules.maxOpenOrders} open orders per account`,
    rules.priceBandBps ? `price band ${percent(100 * rules.priceBandBps)}` : 'no price band',
    rules.referencePrice && `reference price ${number(rules.referencePrice)}`)}.`,
  InstrumentStatusChanged: ({ symbol, oldStatus, instrumentStatus }) => (
    `Changed ${symbol} from ${oldStatus} to ${instrumentStatus}.`),
  AccountCreated: ({ accountId, accountStatus, feeGroupId }) => (
    `Opened account ${accountId} as ${accountStatus}, in fee group ${feeGroupId}.`),
  AccountChanged: ({ accountId, accountStatus, feeGroupId }) => (
    `Account ${accountId} is now ${accountStatus}, in fee group ${feeGroupId}.`),
  FeesChanged: ({ feeGroupId, symbol, makerFeePpm, takerFeePpm }) => (
    `Set the fees of group ${feeGroupId} in ${symbol ?? 'all markets'}: ` +
    `maker ${percent(makerFeePpm)}, taker ${percent(takerFeePpm)}.`),
  OrderRatesChanged: ({ accountId, ordersPer10Seconds, ordersPerDay }) => (
    `Set the order rates of ${accountId ? `account ${accountId}` : 'all accounts without their own'}: ` +
    `${limit(ordersPer10Seconds)} in 10 seconds, ${limit(ordersPerDay)} a day.`),
  OrderLimitsChanged: (limits) => `Set the limits ${limits.symbol ? `of ${limits.symbol}` : 'over all markets'}: ${list(
    !limits.symbol && `orders ${limit(limits.maxOrders)}`, `stop orders ${limit(limits.maxAlgoOrders)}`,
    `icebergs ${limit(limits.maxIcebergOrders)}`, `order lists ${limit(limits.maxOrderLists)}`,
    limits.symbol && `amendments ${limit(limits.maxAmendments)}`,
    'maxFills' in limits && `fills per order ${limit(limits.maxFills)}`)}.`,
  ApiKeyChanged: ({ action, apiKey, accountId, permissions }) => (
    `${KEY_ACTIONS[action] ?? action} the key ${shortKey(apiKey)} ` +
    `(${list(accountId && `account ${accountId}`, ...permissions.split(','))}).`),
  ApiKeyRevoked: ({ apiKey, accountId }) => (
    `Revoked the key ${shortKey(apiKey)}${accountId ? ` (account ${accountId})` : ''}.`),
  ClosureChanged: ({ closure, idFloor }) => (
    CLOSURES[closure] && `${CLOSURES[closure]}${idFloor > 0 ? ` New ids are at least ${idFloor}.` : ''}`),
  MakerProtectionChanged: ({ accountId, symbol, maxQuantity, intervalMs }) => (Number(maxQuantity) === 0 ?
    `Removed the maker protection of account ${accountId} in ${symbol}.` :
    `Set the maker protection of account ${accountId} in ${symbol}: ` +
    `${number(maxQuantity)} in ${number(intervalMs)} ms.`),
  DeadMansSwitchChanged: ({ accountId, symbol, deadline }) => (
    `${deadline ? 'Armed' : 'Disarmed'} the dead man's switch of account ${accountId} in ${symbol ?? 'all markets'}.`),
  CommandBarChanged: ({ fingerprint }) => (
    fingerprint ? `Barred the command ${fingerprint}.` : 'Lifted the bars on commands.'),
  MessageLimitChanged: ({ keyName, messagesPerSecond }) => (messagesPerSecond < 0 ?
    `Gave ${keyName} the message limit of all SBE keys.` :
    `Set the message limit of ${keyName ?? 'all SBE keys'}: ` +
    `${messagesPerSecond > 0 ? `${messagesPerSecond} a second` : 'none'}.`),
  LagLimitChanged: ({ maxLagSeconds }) => (
    `Set the limit on settlement lag: ${maxLagSeconds > 0 ? `${maxLagSeconds} s` : 'none'}.`),
  DiskGuardChanged: ({ diskFull }) => (
    diskFull ? 'Stopped new orders, because the disks are nearly full.' : 'Accepted new orders again.'),
  TransferCapacityChanged: ({ maxTransfers }) => `Set the capacity of remembered transfers: ${maxTransfers}.`,
  FeatureLevelRaised: ({ featureLevel }) => `Raised the feature level to ${featureLevel}.`,
  CancelRequested: ({ orderId }) => `Cancelled order ${orderId}.`,
  SiteChanged: siteText,
  ApprovalRuleChanged: (rule) => (
    `In ${rule.asset}, a second person is needed for ${thresholdsText(rule) || 'nothing'}.`),
  ApprovalChanged: approvalText,
  BalanceChanged: balanceText,
};

/** A change without a sentence is shown with its fields, so that the trail hides nothing. */
export function sentenceOf(change) {
  const { event, ...fields } = change;
  return SENTENCES[event]?.(change) ?? `${event}: ${list(
    ...Object.entries(fields).map(([name, value]) => (value ?? '') !== '' && `${name} ${value}`))}`;
}
