package dev.roster.server.api.config;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigHit;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.api.wire.SearchCursor;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.effective.ConfigSearch;
import dev.roster.server.config.effective.ConfigSearch.SearchPage;
import dev.roster.server.config.effective.SearchQuery;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Searches the configuration of all namespaces for a text or a property. */
@RestController
final class SearchController {
    private final ConfigSearch search;
    private final ReadFence fence;

    SearchController(ConfigSearch search, ReadFence fence) {
        this.search = search;
        this.fence = fence;
    }

    @GetMapping("/api/v1/config-search")
    @RequiresRole(value = Role.READER, anywhere = true)
    @Heavy
    ResponseEntity<Page<ConfigHit>> find(Caller caller, @RequestParam(required = false) @Nullable String text,
            @RequestParam(required = false) @Nullable String path,
            @RequestParam(required = false) @Nullable String namespace,
            @RequestParam(name = "label", required = false) @Nullable List<String> labels, PageQuery query,
            ReadOptions options) {
        SearchQuery wanted = new SearchQuery(namespace == null ? null : new NamespaceName(namespace), text, path,
                ClientParameters.labels("label", labels));
        SearchPage.Position from = SearchCursor.position(query.cursor());
        fence.await(options.linearizable(), from == null
                ? options.minRevision()
                : Math.max(from.revision(), options.minRevision()));
        SearchPage page = search.search(caller, wanted, query.limit(), from);
        return ResponseEntity.ok()
                .header(RevisionHeader.NAME, Long.toString(page.revision()))
                .body(new Page<>(page.revision(), page.hits().stream().map(ConfigRecords::hit).toList(),
                        SearchCursor.next(page.next())));
    }
}
