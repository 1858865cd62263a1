package dev.roster.spring.loadbalancer;

import dev.roster.client.RosterClient;
import dev.roster.routing.KnownVersions;
import dev.roster.spring.calls.OutlierDetector;
import dev.roster.spring.client.ApplicationName;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.discovery.ServiceView;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Sets up the choice among a service's instances from the application's settings, for HTTP and gRPC, and keeps one
 * subscription to the rules of each service. Thread-safe; for the starter's own use.
 */
public final class InstanceChoosers implements AutoCloseable {
    private static final String SHARED_ZONE = "spring.cloud.loadbalancer.zone";

    private final RosterClient client;
    private final ServiceView view;
    private final RuleDeliveries deliveries;
    private final RosterLoadBalancerProperties properties;
    private final RosterDiscoveryProperties discovery;
    private final Map<String, ServiceRules> rules = new ConcurrentHashMap<>();

    InstanceChoosers(RosterClient client, ServiceView view, RuleDeliveries deliveries,
            RosterLoadBalancerProperties properties, RosterDiscoveryProperties discovery) {
        this.client = client;
        this.view = view;
        this.deliveries = deliveries;
        this.properties = properties;
        this.discovery = discovery;
    }

    /** Creates a chooser for a caller without Spring Cloud LoadBalancer. May read the last good rules from disk. */
    public InstanceChooser chooser(String service, Environment environment, OutlierDetector outliers) {
        return new InstanceChooser(router(service, environment, true, outliers), rules(service),
                new WeightedChoice(weights(), InstanceChoosers::random));
    }

    /** @param nearby false ignores zones, whatever the settings */
    InstanceRouter router(String service, Environment environment, boolean nearby, @Nullable OutlierDetector outliers) {
        String zone = nearby && properties.preferZone()
                ? environment.getProperty(SHARED_ZONE, Objects.requireNonNullElse(discovery.zone(), ""))
                : "";
        return new InstanceRouter(service,
                new PreferredInstances(properties.tagsOf(service), zone.isBlank() ? null : zone), rules(service),
                () -> view.known(service).map(KnownVersions::of).orElse(KnownVersions.NONE),
                outliers == null ? UnaryOperator.identity() : outliers::notEjected, ApplicationName.of(environment),
                InstanceChoosers::random);
    }

    ServiceRules rules(String service) {
        return rules.computeIfAbsent(service, name -> {
            ServiceRules watched = new ServiceRules(name, deliveries);
            watched.watch(client.watch(), discovery.lookupTimeout());
            return watched;
        });
    }

    InstanceWeights weights() {
        return new InstanceWeights(properties.slowStart(), InstantSource.system());
    }

    static double random() {
        return ThreadLocalRandom.current().nextDouble();
    }

    @Override
    public void close() {
        rules.values().forEach(ServiceRules::close);
    }
}
