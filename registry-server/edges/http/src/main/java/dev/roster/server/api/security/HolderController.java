package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.HolderGrants;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grantee;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Grants.Granted;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Lists the grants of a grantee in all namespaces. */
@RestController
final class HolderController {
    private final Grants grants;
    private final ReadFence fence;

    HolderController(Grants grants, ReadFence fence) {
        this.grants = grants;
        this.fence = fence;
    }

    @GetMapping("/api/v1/grants/{holder}")
    @RequiresRole(Role.ADMIN)
    Page<HolderGrants> list(Caller caller, @PathVariable String holder, PageQuery query, ReadOptions options,
            HttpServletResponse response) {
        Grantee who = Grantee.parse(holder);
        fence.await(options.linearizable(), options.minRevision());
        Slice<Granted> slice = grants.listOf(caller, who, query.limit(), WireSecurity.position(query));
        RevisionHeader.set(response, slice.revision());
        return WireSecurity.page(slice, WireGrants::record);
    }
}
