package io.lockstep.deploy.chaos.payout;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.util.Threads;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The payment system of one site. It follows docs/operating/payouts.md, and knows only its own payments until staff
 * have reconciled. Thread-safe.
 */
final class PaymentSimulator
{
    private static final String OPERATIONS = "balance.operations";
    private static final long KAFKA_WAIT_MS = 4_000;
    private static final int OK = 200;

    private final Set<String> paidIds = ConcurrentHashMap.newKeySet();
    private final Instance site;
    private final PayoutLedger ledger;
    private final GatewayJsonClient gateway;
    private volatile boolean isReconciled;

    PaymentSimulator(final Instance site, final PayoutLedger ledger)
    {
        this.site = site;
        this.ledger = ledger;
        gateway = new GatewayJsonClient(site.settings().ports().gateway(1));
    }

    /** Sends a copy of each withdrawal at once, and pays what the replies say. */
    void send(final List<Withdrawal> withdrawals)
    {
        final Map<Boolean, List<Withdrawal>> byKafka =
            withdrawals.stream().collect(Collectors.partitioningBy((it) -> Withdrawal.Route.KAFKA == it.route()));
        final List<CompletableFuture<Void>> calls = byKafka.get(false).stream().map((it) ->
            CompletableFuture.runAsync(() -> post(it), (task) -> Threads.daemon("payout", task).start())).toList();
        if (!byKafka.get(true).isEmpty())
        {
            produce(byKafka.get(true));
        }
        calls.forEach(CompletableFuture::join);
    }

    boolean deposit(final long accountId, final long amount, final String id)
    {
        return OK == post("transfer_in", Map.of("request_id", id, "user_id", accountId,
            "asset", Markets.assetCode(Markets.QUOTE), "amount", amount)).code();
    }

    boolean settle(final Withdrawal hold)
    {
        return OK == post("withdraw_settle", Map.of("request_id", hold.id(), "user_id", hold.accountId())).code();
    }

    /** Learns what the stopped payment system of the old site has paid. */
    void reconcile(final List<Withdrawal> withdrawals)
    {
        withdrawals.stream().filter(ledger::isPaid).forEach((it) -> paidIds.add(it.id()));
        isReconciled = true;
    }

    private void post(final Withdrawal it)
    {
        final boolean isHold = Withdrawal.Route.HOLD == it.route();
        final GatewayJsonClient.Reply reply = post(isHold ? "withdraw_hold" : "transfer_out", Map.of(
            "request_id", it.id(), "user_id", it.accountId(), "asset", Markets.assetCode(Markets.QUOTE),
            "amount", it.amount(), "request_time", it.requestTimeMs()));
        if (4 == reply.code() / 100 && reply.json().containsKey("reject"))
        {
            ledger.onReject(it);
        }
        else if (OK == reply.code() && (!isHold || "HELD".equals(reply.json().get("withdrawal_status"))))
        {
            pay(it, reply.json());
            // Settle only half of the holds, so that the others are still open when the disaster strikes.
            if (isHold && 0 == it.amount() % 2)
            {
                settle(it);
            }
        }
    }

    private GatewayJsonClient.Reply post(final String route, final Map<String, Object> body)
    {
        return gateway.postJson(ApiKey.read(site.apiKeyFile("CASHIER")), "/api/v1/" + route, body);
    }

    private void pay(final Withdrawal it, final Map<String, Object> reply)
    {
        if ((isReconciled || !Boolean.TRUE.equals(reply.get("inherited"))) && paidIds.add(it.id()))
        {
            ledger.pay(it);
        }
    }

    /** A result that comes late counts as unknown. */
    private void produce(final List<Withdrawal> withdrawals)
    {
        final Map<String, Object> broker = Map.of(
            "bootstrap.servers", site.settings().storeHost(1) + ":" + site.settings().ports().kafka());
        try (var producer = new KafkaProducer<>(broker, new StringSerializer(), new StringSerializer());
            var consumer = new KafkaConsumer<>(broker, new StringDeserializer(), new StringDeserializer()))
        {
            consumer.assign(consumer.partitionsFor(OPERATIONS + ".results").stream()
                .map((info) -> new TopicPartition(info.topic(), info.partition())).toList());
            consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
            final Map<String, Withdrawal> open = new ConcurrentHashMap<>();
            withdrawals.forEach((it) -> producer.send(new ProducerRecord<>(OPERATIONS, "" + it.accountId(),
                Json.write(Map.of("type", "TransferOut", "data", Map.of("request_id", it.id(), "amount", it.amount(),
                "user_id", it.accountId(), "asset_id", Markets.QUOTE, "timestamp", it.requestTimeMs())))),
                (written, error) -> open.put(written.partition() + "@" + written.offset(), it)));
            producer.flush();
            Await.until(KAFKA_WAIT_MS, () ->
            {
                consumer.poll(Duration.ofMillis(100))
                    .forEach((result) -> onResult(Json.asObject(Json.parse(result.value())), open));
                return open.isEmpty();
            });
        }
    }

    private void onResult(final Map<String, Object> result, final Map<String, Withdrawal> open)
    {
        final Withdrawal it = open.remove(result.get("partition") + "@" + result.get("offset"));
        if (null != it && Boolean.TRUE.equals(result.get("success")))
        {
            pay(it, result);
        }
        else if (null != it)
        {
            ledger.onReject(it);
        }
    }
}
