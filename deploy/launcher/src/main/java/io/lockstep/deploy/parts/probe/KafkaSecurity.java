package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreUser;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * Authentication and authorisation settings of a secured Kafka. Brokers and the launcher use SASL/PLAIN, whose users
 * are in the broker's configuration and so exist before the first start. The bridge uses SCRAM. Stateless.
 */
public final class KafkaSecurity
{
    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final int TIMEOUT_MS = 4_000;

    private KafkaSecurity()
    {
    }

    /** Each broker replicates as its own principal, so that an ACL can target a single broker. */
    public static String brokerLogin(final int broker)
    {
        return StoreUser.BROKER.login() + broker;
    }

    /** An admin client with short timeouts, authenticated only if the stores are secured. The caller closes it. */
    public static Admin admin(final Instance instance, final String bootstrap, final StoreUser user)
    {
        final Map<String, Object> config = new HashMap<>(Map.of(
            AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap,
            AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS,
            AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS));
        if (instance.settings().stores().isSecured())
        {
            config.put(AdminClientConfig.SECURITY_PROTOCOL_CONFIG, "SASL_PLAINTEXT");
            config.put(SaslConfigs.SASL_MECHANISM, "PLAIN");
            config.put(SaslConfigs.SASL_JAAS_CONFIG, login(user.login(), user.password(instance)) + ";");
        }
        return Admin.create(config);
    }

    /** The additional properties of a secured broker. They contain passwords. */
    public static String renderBroker(final Instance instance, final int broker)
    {
        final String password = StoreUser.BROKER.password(instance);
        final StringBuilder users = new StringBuilder();
        for (int peer = 1; peer <= instance.settings().stores().brokers(); peer++)
        {
            users.append(user(brokerLogin(peer), password));
        }
        users.append(user(StoreUser.SUPERUSER.login(), StoreUser.SUPERUSER.password(instance)));
        users.append(user(StoreUser.OPERATOR.login(), StoreUser.OPERATOR.password(instance)));
        // The controllers must be superusers. The ACLs are stored in the metadata log, so they cannot authorise the
        // replication of that log at start-up.
        final String controller = StoreUser.BROKER.login();
        return """
            inter.broker.listener.name=SASL_PLAINTEXT
            sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
            sasl.mechanism.inter.broker.protocol=PLAIN
            sasl.mechanism.controller.protocol=PLAIN
            listener.name.sasl_plaintext.plain.sasl.jaas.config=%s;
            listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config=%s;
            listener.name.controller.sasl.enabled.mechanisms=PLAIN
            listener.name.controller.plain.sasl.jaas.config=%s;
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:%s;User:%s
            """.formatted(login(brokerLogin(broker), password) + users,
            "org.apache.kafka.common.security.scram.ScramLoginModule required",
            login(controller, password) + user(controller, password), StoreUser.SUPERUSER.login(), controller);
    }

    private static String login(final String name, final String password)
    {
        return PLAIN_MODULE + " username=\"" + name + "\" password=\"" + password + "\"";
    }

    private static String user(final String name, final String password)
    {
        return " user_" + name + "=\"" + password + "\"";
    }
}
