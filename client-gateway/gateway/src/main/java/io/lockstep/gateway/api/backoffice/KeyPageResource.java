package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.api.admin.ApiKeyResource;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Permission;

import java.util.List;

/** The route that lists the API keys a page at a time. */
public final class KeyPageResource
{
    private final ApiKeyStore keys;
    private final ApiKeyResource resource;

    public KeyPageResource(final ApiKeyStore keys, final ApiKeyResource resource)
    {
        this.keys = keys;
        this.resource = resource;
    }

    public void addTo(final Router router)
    {
        router.signed("GET", "/api/v1/admin/keys", Permission.SUPPORT, Router.sync(this::list));
    }

    private void list(final HttpCall call)
    {
        final long accountId = call.params().optionalId("accountId", -1);
        final PageRequest page = PageRequest.read(call, 1);

        resource.offEventLoop(call, () ->
        {
            final int limit = page.limit();
            final List<ApiKey> found = keys.page(accountId, page.cursor()[0], limit + 1);
            page.reply(
                found.subList(0, Math.min(limit, found.size())),
                found.size() > limit ? PageRequest.cursorOf(found.get(limit).digest().rank()) : null, null,
                (json, key) -> resource.writeListed(call, json, key));
        });
    }
}
