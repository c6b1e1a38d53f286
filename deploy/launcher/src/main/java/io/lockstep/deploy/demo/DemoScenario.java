package io.lockstep.deploy.demo;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.ApiKey;

import java.util.Optional;
import java.util.TreeSet;

/** The {@code demo} command's end-to-end scenario, on a dedicated instance that starts empty. Single-threaded. */
public final class DemoScenario
{
    private final CheckReporter checks;
    private final Instance instance;
    private final LocalExchange exchange;

    /** @param instance must be empty. */
    public DemoScenario(final CheckReporter checks, final Instance instance, final LocalExchange exchange)
    {
        this.checks = checks;
        this.instance = instance;
        this.exchange = exchange;
    }

    /**
     * Runs all steps. The exchange stays up, so that the caller can keep or stop it.
     *
     * @param defaults null for those of a set-up that names none.
     */
    public void run(final InstanceSettings settings, final Defaults defaults, final OwnStores own)
    {
        checks.step("Start " + (own.has(Instance.CASSANDRA) ? "" : "the CQL store, ") +
            (own.has(Instance.KAFKA) ? "" : "Kafka, ") + "three nodes, bridge and gateway", () ->
        {
            exchange.setUp(settings, defaults);
            exchange.useStores(own);
            own.describe().forEach((store) -> checks.note("uses " + store));
            exchange.up(new TreeSet<>(instance.processNames()));
            checks.eventually("everything is ready", () ->
                new SystemStatus(instance, exchange.supervisor()).notReady());
            final Optional<String> store = new SystemStatus(instance, exchange.supervisor()).cqlStore();
            checks.that("the CQL store is " + store.orElse("named"), store.isPresent(), "the bridge names none");
        });
        if (!checks.allPassed())
        {
            return;
        }
        final DemoClient market = new DemoClient(new GatewayJsonClient(settings.ports().gateway()),
            ApiKey.read(instance.apiKeyFile("ADMIN")), ApiKey.read(instance.apiKeyFile("CASHIER")));
        final DemoContext world = new DemoContext(checks, instance, exchange, market);
        final TradingSteps trading = new TradingSteps(world);
        final OrderSteps orders = new OrderSteps(world);
        final ControlSteps control = new ControlSteps(world);
        final StoreSteps stores = new StoreSteps(world);
        final KafkaSteps kafka = new KafkaSteps(world);
        final FailureSteps failure = new FailureSteps(world, trading);

        checks.step("Create three assets, one instrument, two users", trading::createMarket);
        checks.step("Deposit 10,000 BTC to 1001 and 100,000 USDT to 1002, each twice", trading::deposit);
        checks.step("1001 sells 0.01 BTC at 50,000, 1002 buys it", trading::trade);
        checks.step("Check the records in Kafka and the rows in the database", () -> stores.check(2, 1));
        checks.step("1002 bids 40,000 and cancels", trading::restAndCancel);
        checks.step("1001 withdraws 1,000 BTC", trading::withdraw);
        checks.step("Overdrafts are rejected", trading::refuseOverdraft);
        checks.step("Open the ETH market, with three more users", orders::createMarket);
        checks.step("Stop orders trigger at their stop price", orders::stopPrices);
        checks.step("Cancel-replace an order, amend one and keep its priority", orders::change);
        checks.step("An iceberg displays a part, a GTD order expires", orders::icebergAndExpiry);
        checks.step("Mass cancel, and self-trade prevention", orders::cancelAllAndOwnOrders);
        checks.step("Halt the market, open it with an auction", control::haltAndReopen);
        checks.step("Suspend a user with the kill switch", control::killSwitch);
        checks.step("Withdraw in two phases, pay another user", control::withdrawInTwoPhases);
        checks.step("Deposit and withdraw through Kafka", kafka::payInAndOut);
        checks.step("Look for errors in the logs", failure::logsHoldNoErrors);
        checks.step("Kill the bridge between 1,000 orders and 1,000 more, start it again", failure::killTheBridge);
        checks.step("Kill the leader, and trade on", failure::killTheLeader);
        checks.step("Start the killed node again", failure::bringItBack);
        checks.step("Nothing was lost or duplicated in Kafka or the database",
            () -> stores.check(2 + OrderSteps.DEPOSITS + KafkaSteps.DEPOSITS, 2 + OrderSteps.TRADES));
        checks.step("Verify the nodes, Kafka and the database against each other", failure::verify);
        checks.step("Stop everything, start everything" + (own.isAny() ? ", but leave your servers running" : ""),
            failure::stopAndStartEverything);
        checks.step("Verify again", failure::verify);
    }
}
