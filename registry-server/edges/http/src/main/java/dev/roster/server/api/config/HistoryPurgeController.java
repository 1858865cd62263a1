package dev.roster.server.api.config;

import dev.roster.api.config.HistoryPurge;
import dev.roster.api.config.PurgedVersions;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.HistoryPurges;
import dev.roster.server.config.HistoryPurges.Purged;
import dev.roster.server.config.ItemName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.RequiresRole;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Previews and deletes the history that a namespace need not keep. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/history-purge")
final class HistoryPurgeController {
    private final HistoryPurges purges;

    HistoryPurgeController(HistoryPurges purges) {
        this.purges = purges;
    }

    @GetMapping
    @RequiresRole(Role.ADMIN)
    @Heavy
    HistoryPurge preview(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "false") boolean deletedItems) {
        HistoryPurges.Plan plan = purges.preview(caller, new NamespaceName(namespace), deletedItems);
        return new HistoryPurge(deletedItems, records(plan.items()), plan.more());
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Heavy
    @Audited(value = "config.purge-history", priority = WritePriority.MAKING_ROOM)
    HistoryPurge purge(Caller caller, @PathVariable String namespace, @RequestBody HistoryPurge request) {
        boolean deletedItems = Boolean.TRUE.equals(request.deletedItems());
        List<Purged> purged = purges.purge(caller, new NamespaceName(namespace), deletedItems, listed(request.items()));
        return new HistoryPurge(deletedItems, records(purged), null);
    }

    private static Map<ItemName, Set<Long>> listed(@Nullable List<PurgedVersions> items) {
        if (items == null) {
            throw ProblemException.invalidArgument("items", null, "the items of a preview");
        }
        Map<ItemName, Set<Long>> listed = new LinkedHashMap<>();
        for (PurgedVersions one : items) {
            String name = one == null ? null : one.item();
            List<Long> versions = one == null ? null : one.versions();
            if (name == null || versions == null) {
                throw ProblemException.invalidArgument("items", name, "item and versions in each, as in a preview");
            }
            listed.computeIfAbsent(new ItemName(name), _ -> new HashSet<>()).addAll(versions);
        }
        return listed;
    }

    private static List<PurgedVersions> records(List<Purged> items) {
        return items.stream().map(one -> new PurgedVersions(one.item().value(), one.versions(), one.bytes())).toList();
    }
}
