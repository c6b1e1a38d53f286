package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.StoreUser;
import io.lockstep.deploy.parts.probe.KafkaSecurity;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Creates the users and ACLs of a secured Kafka. The bridge gets exactly the ACLs listed in docs/operating/stores.md.
 * Stateless.
 */
final class KafkaPermissions
{
    static final String LEASE_TOPIC = "settlement.writer";
    static final ResourcePattern CLUSTER =
        new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL);

    private static final List<String> TOPICS = List.of("engine.outputs", "balance.events", "reference.data",
        LEASE_TOPIC, "balance.operations", "balance.operations.results");
    private static final String GROUP_PREFIX = "lockstep-";
    private static final int SCRAM_ITERATIONS = 4096;

    private KafkaPermissions()
    {
    }

    static void grant(final Instance instance)
    {
        final InstanceSettings settings = instance.settings();
        final List<AclBinding> acls = bridgeAcls();
        acls.add(allow(StoreUser.OPERATOR.login(), AclOperation.ALTER, CLUSTER));
        acls.add(allow(StoreUser.OPERATOR.login(), AclOperation.DESCRIBE, topic(ResourcePattern.WILDCARD_RESOURCE)));
        for (int broker = 1; broker <= settings.stores().brokers(); broker++)
        {
            acls.add(allow(KafkaSecurity.brokerLogin(broker), AclOperation.CLUSTER_ACTION, CLUSTER));
        }
        final UserScramCredentialUpsertion bridge = new UserScramCredentialUpsertion(StoreUser.BRIDGE.login(),
            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, SCRAM_ITERATIONS),
            StoreUser.BRIDGE.password(instance));
        try (Admin admin = KafkaSecurity.admin(instance, bootstrap(settings), StoreUser.SUPERUSER))
        {
            StoreRetrier.retried("create Kafka's ACLs", () -> admin.createAcls(acls).all().get());
            StoreRetrier.retried("create Kafka's users", () ->
                admin.alterUserScramCredentials(List.of(bridge)).all().get());
        }
    }

    static String bootstrap(final InstanceSettings settings)
    {
        return settings.stores().addresses(Instance.KAFKA, settings.ports().kafka());
    }

    private static List<AclBinding> bridgeAcls()
    {
        final String bridge = StoreUser.BRIDGE.login();
        final List<AclBinding> acls = new ArrayList<>();
        TOPICS.forEach((name) -> acls.add(allow(bridge, AclOperation.ALL, topic(name))));
        acls.add(allow(
            bridge, AclOperation.ALL, new ResourcePattern(ResourceType.GROUP, GROUP_PREFIX, PatternType.PREFIXED)));
        return acls;
    }

    private static ResourcePattern topic(final String name)
    {
        return new ResourcePattern(ResourceType.TOPIC, name, PatternType.LITERAL);
    }

    private static AclBinding allow(final String login, final AclOperation operation, final ResourcePattern resource)
    {
        return new AclBinding(
            resource, new AccessControlEntry("User:" + login, "*", operation, AclPermissionType.ALLOW));
    }
}
