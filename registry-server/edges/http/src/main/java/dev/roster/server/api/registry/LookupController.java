package dev.roster.server.api.registry;

import dev.roster.api.Page;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.server.api.registry.PreparedResponses.Fresh;
import dev.roster.server.api.wire.RegistryRecords;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.Discovery;
import dev.roster.server.registry.Discovery.InstancePage;
import dev.roster.server.registry.Discovery.SelectedService;
import dev.roster.server.registry.Discovery.Selection;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RespondsWith;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Service discovery: looks up the instances of a service. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/services/{service}")
final class LookupController {
    private final Discovery discovery;
    private final ReadFence fence;
    private final PolledResponses answers;

    LookupController(Discovery discovery, ReadFence fence, PolledResponses answers) {
        this.discovery = discovery;
        this.fence = fence;
        this.answers = answers;
    }

    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @RespondsWith(ServiceInstances.class)
    ResponseEntity<byte[]> get(Caller caller, @PathVariable String namespace, @PathVariable String service,
            InstanceQuery selection,
            @RequestParam(name = "wait", required = false) @Nullable String wait, ReadOptions options,
            HttpServletRequest request) {
        ServiceKey key = ServiceKey.of(namespace, service);
        Selection wanted = selection.selection();
        Duration patience = LongPoll.read(wait);
        fence.await(options.linearizable(), options.minRevision());
        return answers.answer(caller, key, wanted, patience, request, held -> {
            SelectedService found = discovery.select(caller, key, wanted);
            return new Fresh(found.service().revision(), tag(found.service().tag(), held), null,
                    RegistryRecords.selected(found, held));
        });
    }

    @GetMapping("/instances")
    @RequiresRole(Role.READER)
    ResponseEntity<Page<Instance>> list(Caller caller, @PathVariable String namespace, @PathVariable String service,
            InstanceQuery selection, PageQuery query, ReadOptions options) {
        ServiceKey key = ServiceKey.of(namespace, service);
        Selection wanted = selection.selection();
        InstancePage.Position from = position(query.cursor());
        fence.await(options.linearizable(), from == null
                ? options.minRevision()
                : Math.max(from.revision(), options.minRevision()));
        InstancePage page = discovery.list(caller, key, wanted, query.limit(), from);
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(page.revision()))
                .body(new Page<>(page.revision(),
                        page.instances().stream().map(instance -> RegistryRecords.instanceFor(caller, instance))
                                .toList(),
                        next(page)));
    }

    /** Weak, because the revision in the response advances while the service is unchanged. */
    static String tag(String state, boolean held) {
        return "W/\"" + state + (held ? "-held\"" : "\"");
    }

    private static InstancePage.@Nullable Position position(@Nullable Cursor cursor) {
        if (cursor == null) {
            return null;
        }
        try {
            return new InstancePage.Position(cursor.revision(), new InstanceId(cursor.after()));
        } catch (InvalidArgumentException e) {
            throw ProblemException.invalidArgument("cursor", cursor.encode(), "the nextCursor of the previous page");
        }
    }

    private static @Nullable String next(InstancePage page) {
        return page.more()
                ? new Cursor(page.revision(), page.instances().getLast().key().id().value()).encode()
                : null;
    }
}
