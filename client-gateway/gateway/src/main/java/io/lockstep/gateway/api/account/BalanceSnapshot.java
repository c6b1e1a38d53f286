package io.lockstep.gateway.api.account;

import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.projection.Asset;

import java.util.HashMap;
import java.util.Map;

/** An immutable copy of an account's balances, for rendering on another thread. */
final class BalanceSnapshot
{
    private final Map<Integer, BalanceView> byAssetId = new HashMap<>();

    BalanceSnapshot(final AccountView account)
    {
        account.balances().forEach((balance) -> byAssetId.put(balance.assetId(), balance));
    }

    BalanceView of(final Asset asset)
    {
        return byAssetId.getOrDefault(asset.assetId(), new BalanceView(asset.assetId(), 0, 0, 0));
    }
}
