package dev.roster.server.api.registry;

import dev.roster.api.registry.RoutingRuleState;
import dev.roster.api.registry.RoutingSubset;
import dev.roster.api.registry.ServiceRouting;
import dev.roster.routing.Lanes;
import dev.roster.routing.Routes;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRule.Share;
import dev.roster.routing.RoutingRules;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.routing.RoutingReports;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.subscriber.ClusterSubscribers;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Shows the routing rules and lanes of a service. Rules are changed as a configuration item. */
@RestController
final class RoutingController {
    private static final int MAX_LISTED = 200;

    private final RoutingReports reports;
    private final ClusterSubscribers subscribers;
    private final ProtocolReaders readers;

    RoutingController(RoutingReports reports, ClusterSubscribers subscribers, ProtocolReaders readers) {
        this.reports = reports;
        this.subscribers = subscribers;
        this.readers = readers;
    }

    @GetMapping("/api/v1/namespaces/{namespace}/services/{service}/routing")
    @RequiresRole(Role.READER)
    ResponseEntity<ServiceRouting> get(Caller caller, @PathVariable String namespace, @PathVariable String service) {
        ServiceKey key = new ServiceKey(new NamespaceName(namespace), new ServiceName(service));
        RoutingReports.Report report = reports.of(caller, key);
        CompletableFuture<ProtocolReaders.Listing> clients = readers.request(caller, key.place());
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(report.revision()))
                .body(new ServiceRouting(RoutingRules.itemName(service), report.version(), report.error(),
                        report.rules().stream().map(rule -> state(rule, report.routes())).toList(),
                        report.lanes().stream()
                                .sorted(Comparator.comparing(one -> one.metadata().getOrDefault(Lanes.METADATA, "")))
                                .limit(MAX_LISTED).map(RegistryRecords::instance).toList(),
                        report.lanes().size(), SubscriberRecords.of(key, report.revision(),
                                subscribers.listWithoutRules(caller, key, MAX_LISTED), clients.join(), MAX_LISTED)));
    }

    private static RoutingRuleState state(RoutingRule rule, Routes<RegisteredInstance> routes) {
        List<Share<RegisteredInstance>> shares = routes.split(rule);
        return new RoutingRuleState(rule.name(), rule.headers(), rule.callers(), rule.sticky(), rule.fallback(),
                IntStream.range(0, rule.remainder() > 0 ? shares.size() : rule.to().size())
                        .mapToObj(i -> new RoutingSubset(i < rule.to().size() ? rule.to().get(i).selector() : null,
                                shares.get(i).percent(), shares.get(i).instances().size()))
                        .toList());
    }
}
