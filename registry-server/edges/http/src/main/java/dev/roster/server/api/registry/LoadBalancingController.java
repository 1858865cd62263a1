package dev.roster.server.api.registry;

import dev.roster.api.registry.LoadBalancingTable;
import dev.roster.server.api.registry.PreparedResponses.Fresh;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.registry.LoadBalancing;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RespondsWith;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the load-balancing table of a service: its instances with their weights. */
@RestController
final class LoadBalancingController {
    private final LoadBalancing balancing;
    private final PolledResponses answers;
    private final ReadFence fence;

    LoadBalancingController(LoadBalancing balancing, PolledResponses answers, ReadFence fence) {
        this.balancing = balancing;
        this.answers = answers;
        this.fence = fence;
    }

    /** Cache key that distinguishes tables from other responses about the service. */
    private record ForZone(@Nullable String zone, LoadBalancing balancing) implements LookupQuery.Dependent {
        @Override
        public boolean changedSince(ServiceKey service, long revision) {
            return balancing.rulesChangedSince(service, revision);
        }
    }

    @GetMapping(path = "/api/v1/namespaces/{namespace}/services/{service}/load-balancing", produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @RespondsWith(LoadBalancingTable.class)
    ResponseEntity<byte[]> get(Caller caller, @PathVariable String namespace, @PathVariable String service,
            @RequestParam(name = "zone", required = false) @Nullable String zone,
            @RequestParam(name = "wait", required = false) @Nullable String wait, ReadOptions options,
            HttpServletRequest request) {
        ServiceKey key = new ServiceKey(new NamespaceName(namespace), new ServiceName(service));
        Duration patience = LongPoll.read(wait);
        fence.await(options.linearizable(), options.minRevision());
        return answers.answer(caller, key, new ForZone(zone, balancing), patience, request, held -> {
            var table = balancing.table(caller, key, zone);
            return new Fresh(table.service().revision(), LookupController.tag(table.tag(), held), table.changesAt(),
                    RegistryRecords.table(table, held));
        });
    }
}
