package dev.roster.server.api.overview;

import dev.roster.api.overview.HitCount;
import dev.roster.api.overview.InstanceHit;
import dev.roster.api.overview.ReaderHit;
import dev.roster.api.overview.SearchResult;
import dev.roster.api.overview.ServiceHit;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.api.wire.HealthRecords;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.api.wire.SearchCursor;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.effective.ConfigSearch.SearchPage;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.overview.Search;
import dev.roster.server.registry.OriginalNames;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Searches for a name, an address, a property or a value. */
@RestController
final class GlobalSearchController {
    private final Search search;
    private final ReadFence fence;

    GlobalSearchController(Search search, ReadFence fence) {
        this.search = search;
        this.fence = fence;
    }

    @GetMapping("/api/v1/search")
    @RequiresRole(value = Role.READER, anywhere = true)
    @Heavy
    ResponseEntity<SearchResult> find(Caller caller, @RequestParam String text,
            @RequestParam(required = false) @Nullable String namespace, @RequestParam(defaultValue = "20") int limit,
            @RequestParam(defaultValue = "0") int offset, @RequestParam(required = false) @Nullable String cursor,
            @RequestParam(defaultValue = "true") boolean readers, ReadOptions options) {
        Search.Question question = new Search.Question(namespace == null ? null : new NamespaceName(namespace), text,
                offset, limit);
        SearchPage.Position from = SearchCursor.position(cursor == null ? null : Cursor.decode(cursor));
        fence.await(options.linearizable(), Math.max(from == null ? 0 : from.revision(), options.minRevision()));
        Search.Found found = search.find(caller, question, from, readers);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(found.revision()))
                .body(new SearchResult(found.revision(), counts(found),
                        found.services().page().stream().map(GlobalSearchController::service).toList(),
                        found.instances().page().stream().map(GlobalSearchController::instance).toList(),
                        found.items().page().stream().map(ConfigRecords::summary).toList(),
                        found.properties().page().stream().map(ConfigRecords::hit).toList(),
                        found.scan().items(), SearchCursor.next(found.scan().next()), found.readers().page().stream()
                                .map(one -> new ReaderHit(one.namespace().value(), one.application(), one.properties(),
                                        one.newest()))
                                .toList()));
    }

    private static List<HitCount> counts(Search.Found found) {
        return found.namespaces().stream().map(where -> new HitCount(where.value(), found.services().count(where),
                found.instances().count(where), found.items().count(where), found.properties().count(where),
                found.readers().count(where))).toList();
    }

    private static ServiceHit service(ServiceHealth service) {
        return new ServiceHit(service.key().namespace().value(), service.key().name().value(),
                HealthRecords.need(service.need()), service.instances(), service.healthy(), service.owner(),
                service.originalName());
    }

    private static InstanceHit instance(RegisteredInstance instance) {
        ServiceKey service = instance.key().service();
        Endpoint endpoint = instance.registration().endpoint();
        return new InstanceHit(service.namespace().value(), service.name().value(), instance.key().id().value(),
                RegistryRecords.status(instance.status()), endpoint.host(), endpoint.port(),
                OriginalNames.of(service, instance.registration()));
    }
}
