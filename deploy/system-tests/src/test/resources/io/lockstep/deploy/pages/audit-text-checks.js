// The operations page's test reads the sentences of real changes. These are the ones that it cannot cause.
const says = (change, sentence) => same(change.event, tested.sentenceOf(change).replaceAll('\u202f', ' '), sentence);
const debit = {
  event: 'BalanceChanged', accountId: 7, asset: 'EUR', available: '-125000.00', held: '0.00', transferId: 't', note: '',
};
says({ ...debit, reason: 'WITHDRAWAL' }, 'Withdrew 125 000 EUR from account 7 (transfer id t).');
says({ ...debit, reason: 'TRANSFER_OUT' }, 'Transferred 125 000 EUR out of account 7 (transfer id t).');
says({ ...debit, reason: 'ADJUSTMENT', note: 'n' }, 'Debited 125 000 EUR from account 7 (transfer id t, note n).');
says({ event: 'OrderRatesChanged', accountId: 7, ordersPer10Seconds: 50, ordersPerDay: -1 },
  "Set the order rates of account 7: 50 in 10 seconds, the exchange's limit a day.");
says({
  event: 'OrderLimitsChanged', symbol: 'A_B', maxOrders: 0, maxAlgoOrders: 5, maxIcebergOrders: 0, maxOrderLists: 2,
  maxAmendments: 9, maxFills: 100,
}, 'Set the limits of A_B: stop orders 5, icebergs unlimited, order lists 2, amendments 9, fills per order 100.');
says({ event: 'SiteChanged', siteChange: 'HOLDS_CONFIRMED', accountId: 7, transferId: 't' },
  'Marked the withdrawal t of account 7 as not paid.');
says({ event: 'ApprovalChanged', approvalId: 3, kind: 'FENCE', status: 'EXPIRED' },
  'Request 3, lifting the payout fence, has expired.');
const protection = { event: 'MakerProtectionChanged', accountId: 7, symbol: 'A_B' };
says({ ...protection, maxQuantity: '2.50', intervalMs: '500.000000' },
  'Set the maker protection of account 7 in A_B: 2.5 in 500 ms.');
says({ ...protection, maxQuantity: '0.00', intervalMs: '0.000000' },
  'Removed the maker protection of account 7 in A_B.');
says({ event: 'DeadMansSwitchChanged', accountId: 7, symbol: null, deadline: 1 },
  "Armed the dead man's switch of account 7 in all markets.");
says({ event: 'CommandBarChanged', fingerprint: null }, 'Lifted the bars on commands.');
says({ event: 'MessageLimitChanged', keyName: null, messagesPerSecond: 500 },
  'Set the message limit of all SBE keys: 500 a second.');
says({ event: 'DiskGuardChanged', diskFull: false }, 'Accepted new orders again.');
says({ event: 'TransferCapacityChanged', maxTransfers: 5000 }, 'Set the capacity of remembered transfers: 5000.');
says({ event: 'LagLimitChanged', maxLagSeconds: 600 }, 'Set the limit on settlement lag: 600 s.');
says({ event: 'FeatureLevelRaised', featureLevel: 9 }, 'Raised the feature level to 9.');
says({ event: 'Later', count: 0, text: '', other: null }, 'Later: count 0');
