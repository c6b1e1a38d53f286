package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.ClusterFacade;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.admin.AdminParams;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.BalanceView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.WaitingWithdrawals;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.Permission;
import io.lockstep.projection.Asset;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.AccountStatus;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The routes that show the current state of accounts, and the pending withdrawals. */
public final class CustomerResource
{
    private static final long MAX_ID = (1L << 53) - 1;
    /** Bounds the time that one page takes on the model's thread when a filter matches few accounts. */
    private static final int MAX_SCANNED_ACCOUNTS = 50_000;

    private final ClusterFacade cluster;
    private final Function<String, ApiKey> keys;

    private record Summary(long accountId, AccountStatus status, int feeGroupId, int openOrders, long updateTimeNs)
    {
        private static Summary of(final AccountView account)
        {
            return new Summary(
                account.accountId(), account.status(), account.feeGroupId(), account.openOrderCount(),
                account.updateTimeNs());
        }

        private void write(final JsonWriter json, final HttpCall call)
        {
            json.field("accountId", accountId)
                .field("accountStatus", status.name())
                .field("feeGroupId", feeGroupId)
                .field("openOrders", openOrders);
            BackOfficeJson.optional(json, "updateTime", call.time(updateTimeNs));
        }
    }

    /** {@code keys} finds an API key by its id, or returns null. */
    public CustomerResource(final AsyncClusterClient port, final Function<String, ApiKey> keys)
    {
        this.cluster = new ClusterFacade(port);
        this.keys = keys;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/identity", Permission.SUPPORT, Router.sync(CustomerResource::identity));
        router.signed("GET", "/api/v1/admin/accounts", Permission.SUPPORT, this::accounts);
        router.signed("GET", "/api/v1/admin/account", Permission.SUPPORT, this::account);
        router.signed("GET", "/api/v1/admin/withdrawals", Permission.SUPPORT, this::withdrawals);
    }

    static long mandatoryAccountId(final Params params)
    {
        return params.mandatoryLong("accountId", 1, MAX_ID);
    }

    /** Returns 0 if the parameter is absent. */
    static long optionalAccountId(final Params params)
    {
        return params.optionalLong("accountId", 1, MAX_ID, 0);
    }

    static AccountView accountIn(final ReadModel model, final long accountId)
    {
        final AccountView account = model.account(accountId);
        if (null == account)
        {
            throw ApiErrors.notFound("accountId", "no account has the id " + accountId);
        }
        return account;
    }

    private static void identity(final HttpCall call)
    {
        call.params().requireAllRead();
        final JsonWriter json =
            new JsonWriter().beginObject().field("apiKey", call.shownKey(call.key().key())).beginArray("permissions");
        call.key().permissions().forEach((permission) -> json.value(permission.name()));
        call.reply(json.endArray().field("canChange", call.permits(Permission.ADMIN)).endObject());
    }

    private CompletableFuture<Void> accounts(final HttpCall call)
    {
        final AccountStatus status = AdminParams.optionalAccountStatus(call.params());
        final PageRequest page = PageRequest.read(call, 1);

        return cluster.withModel(call, (model) ->
        {
            final List<AccountView> all = model.accounts();
            final List<Summary> found = new ArrayList<>();
            int index = (int)Math.min(page.cursor()[0], all.size());
            final int end = Math.min(all.size(), index + MAX_SCANNED_ACCOUNTS);
            for (; index < end && found.size() < page.limit(); index++)
            {
                if (null == status || status == all.get(index).status())
                {
                    found.add(Summary.of(all.get(index)));
                }
            }
            page.reply(
                found, index < all.size() ? PageRequest.cursorOf(index) : null, null,
                (json, account) -> account.write(json, call));
        });
    }

    private CompletableFuture<Void> account(final HttpCall call)
    {
        final long accountId = call.params().has("apiKey") ? ownerOf(call.params()) : mandatoryAccountId(call.params());
        call.params().requireAllRead();

        return cluster.withModel(call, (model) ->
        {
            final AccountView account = accountIn(model, accountId);
            final Summary summary = Summary.of(account);
            final long waiting = model.waitingWithdrawals().countOf(accountId);
            final Collection<BalanceView> balances = account.balances();
            final ReferenceData names = model.referenceData();
            call.render(balances.size(), () ->
            {
                final JsonWriter json = new JsonWriter().beginObject();
                summary.write(json, call);
                json.field("waitingWithdrawals", waiting).beginArray("balances");
                for (final BalanceView balance : balances)
                {
                    final Asset asset = names.asset(balance.assetId());
                    json.beginObject()
                        .field("asset", asset.code())
                        .field("available", balance.available(), asset.scale())
                        .field("held", balance.held(), asset.scale())
                        .endObject();
                }
                call.reply(json.endArray().endObject());
            });
        });
    }

    private long ownerOf(final Params params)
    {
        if (params.has("accountId"))
        {
            throw ApiErrors.notRequired("apiKey", "send accountId or apiKey");
        }
        final ApiKey key = keys.apply(params.mandatory("apiKey"));
        if (null == key || ApiKey.NO_ACCOUNT == key.accountId())
        {
            throw ApiErrors.notFound("apiKey", "no account has this key");
        }
        return key.accountId();
    }

    private CompletableFuture<Void> withdrawals(final HttpCall call)
    {
        final long accountId = optionalAccountId(call.params());
        final PageRequest page = PageRequest.read(call, 1);

        return cluster.withModel(call, (model) ->
        {
            if (WaitingWithdrawals.ALL_ACCOUNTS != accountId)
            {
                accountIn(model, accountId);
            }
            final WaitingWithdrawals waiting = model.waitingWithdrawals();
            page.replyFirst(
                waiting.after(accountId, page.cursor()[0], page.limit() + 1),
                (last) -> PageRequest.cursorOf(last.position()),
                waiting.isComplete() ? null : "older withdrawals may be missing: an earlier release wrote the " +
                "gateway's model file; stop the gateway, delete that file, and start it again",
                new BackOfficeJson(call, model.referenceData())::withdrawal);
        });
    }
}
