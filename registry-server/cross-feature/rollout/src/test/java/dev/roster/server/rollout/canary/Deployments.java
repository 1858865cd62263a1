package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CanaryActionRequest;
import dev.roster.api.canary.CanaryActionRequest.CanaryAction;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.rollout.routing.RuleSplits;
import dev.roster.server.store.ReadView;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;

/** Instances and plans of {@code orders}. Traffic is read from the weights that callers get, instead of being sent. */
abstract class Deployments extends TwoMembers {
    private static final ItemKey ITEM = new ItemKey(SHOP, new ItemName("roster.routing.orders"));

    final Map<String, Integer> instances = new TreeMap<>();
    Member leader = a;
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(2));
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());
    private long itemVersion;

    @BeforeEach
    void startWithVersion1() {
        scale("1", 2);
        catalog.deregister(EDITOR, new InstanceKey(ORDERS, new InstanceId("1")));
    }

    void scale(String version, int count) {
        int before = instances.getOrDefault(version, 0);
        for (int i = Math.min(before, count); i < Math.max(before, count); i++) {
            InstanceKey key = new InstanceKey(ORDERS, new InstanceId(version + "-" + i));
            if (i < count) {
                catalog.register(EDITOR, key,
                        new Registration("127.0.0.1", 80, false, Duration.ofHours(1), null,
                                Map.of("version", version)));
            } else {
                catalog.deregister(EDITOR, key);
            }
        }
        instances.compute(version, (_, _) -> count == 0 ? null : count);
    }

    void plan(String version) {
        publish("canary: {version: '" + version + "', steps: [50]}");
        leader.driver.round();
    }

    void publish(String content) {
        itemVersion = releases.publish(EDITOR, ITEM, new Publication(DocumentFormat.YAML, content, null),
                itemVersion == 0 ? new Expectation.Absent() : new Expectation.Version(itemVersion)).release().entry()
                .version();
    }

    void deleteItem() {
        if (itemVersion > 0) {
            releases.apply(EDITOR, List.of(new ItemChange.Delete(ITEM, itemVersion, null)), null);
            itemVersion = 0;
        }
    }

    void act(CanaryAction action) {
        leader.canaries.act(EDITOR, ORDERS, new CanaryActionRequest(action, status().version()));
    }

    CanaryStatus status() {
        return leader.canaries.get(EDITOR, ORDERS);
    }

    /** Returns the rounded percentage of each version that gets requests. */
    Map<String, Integer> traffic() {
        ReadView view = local.store.view();
        RegisteredService service = new RegistryView(view).service(ORDERS);
        List<RegisteredInstance> weighed = new RuleSplits().find(view, ORDERS)
                .map(split -> split.weigh(service.definition(), service.instances())).orElse(service.instances());
        double total = weighed.stream().mapToDouble(RegisteredInstance::weight).sum();
        return weighed.stream().filter(one -> one.weight() > 0).collect(Collectors.groupingBy(
                one -> one.labels().version(), Collectors.collectingAndThen(
                        Collectors.summingDouble(RegisteredInstance::weight),
                        sum -> (int) Math.round(100 * sum / total))));
    }
}
