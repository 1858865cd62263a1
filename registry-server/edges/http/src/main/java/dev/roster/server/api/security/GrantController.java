package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.AccessReport;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.HolderGrants;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grantee;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Grants.Allowed;
import dev.roster.server.security.Grants.Granted;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Manages the grants of a namespace. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class GrantController {

    /** Maximum grantees listed in one report. */
    private static final int MAX_REPORTED = 1000;

    private final Grants grants;
    private final ReadFence fence;

    GrantController(Grants grants, ReadFence fence) {
        this.grants = grants;
        this.fence = fence;
    }

    @GetMapping("/grants")
    @RequiresRole(Role.ADMIN)
    Page<HolderGrants> list(Caller caller, @PathVariable String namespace, PageQuery query, ReadOptions options,
            HttpServletResponse response) {
        NamespaceSelector where = NamespaceSelector.parse(namespace);
        fence.await(options.linearizable(), options.minRevision());
        Slice<Granted> slice = grants.list(caller, where, query.limit(), WireSecurity.position(query));
        RevisionHeader.set(response, slice.revision());
        return WireSecurity.page(slice, WireGrants::record);
    }

    @GetMapping("/grants/{holder}")
    @RequiresRole(Role.ADMIN)
    HolderGrants get(Caller caller, @PathVariable String namespace, @PathVariable String holder, ReadOptions options,
            HttpServletResponse response) {
        NamespaceSelector where = NamespaceSelector.parse(namespace);
        Grantee who = Grantee.parse(holder);
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return grants.get(caller, where, who).map(WireGrants::record)
                .orElseThrow(() -> new ProblemException(ProblemReport.of(ProblemKind.HOLDER_NOT_FOUND,
                        who + " was granted nothing in namespace " + where)));
    }

    @PutMapping("/grants/{holder}")
    @RequiresRole(Role.ADMIN)
    @Audited(value = "grant.put", priority = WritePriority.ACCESS)
    HolderGrants put(Caller caller, @PathVariable String namespace, @PathVariable String holder,
            @RequestBody GrantsRequest request, HttpServletResponse response) {
        List<dev.roster.server.security.Grant> wanted = WireGrants.read("grants", request.grants());
        if (wanted.isEmpty()) {
            throw ProblemException.invalidArgument("grants", null,
                    "at least one; use DELETE to revoke all grants");
        }
        NamespaceSelector where = NamespaceSelector.parse(namespace);
        Granted changed = grants.put(caller, where, Grantee.parse(holder), wanted, request.revision());
        RevisionHeader.set(response, changed.revision());
        return WireGrants.record(changed);
    }

    @DeleteMapping("/grants/{holder}")
    @RequiresRole(Role.ADMIN)
    @Audited(value = "grant.delete", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(Caller caller, @PathVariable String namespace, @PathVariable String holder,
            @RequestParam(name = "revision", required = false) @Nullable Long revision, HttpServletResponse response) {
        RevisionHeader.set(response, grants
                .put(caller, NamespaceSelector.parse(namespace), Grantee.parse(holder), List.of(), revision)
                .revision());
    }

    @GetMapping("/access")
    @RequiresRole(Role.ADMIN)
    AccessReport whoMay(Caller caller, @PathVariable String namespace, @RequestParam("role") String role,
            @RequestParam(name = "kind", required = false) @Nullable String kind,
            @RequestParam(name = "name", required = false) @Nullable String name, ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        Role needed = choice("role", Role.class, role);
        AccessScope.Kind things = kind == null ? null : choice("kind", AccessScope.Kind.class, kind);
        if (name != null && things == null) {
            throw ProblemException.invalidArgument("name", name, "none without a kind");
        }
        fence.await(options.linearizable(), options.minRevision());
        List<Allowed> found = grants.whoMay(caller, needed, where, new AccessScope(where, things, name), MAX_REPORTED);
        return new AccessReport(namespace, WireSecurity.role(needed), WireGrants.kind(things), name,
                found.stream().limit(MAX_REPORTED)
                        .map(one -> new AccessReport.Holder(one.holder().toString(), one.by(),
                                WireGrants.grant(one.grant()), Objects.toString(one.where(), null)))
                        .toList(),
                found.size() > MAX_REPORTED);
    }

    private static <E extends Enum<E>> E choice(String field, Class<E> type, String text) {
        List<String> labels = Arrays.stream(type.getEnumConstants()).map(one -> one.name().toLowerCase(Locale.ROOT))
                .filter(label -> !label.equals("none")).toList();
        if (!labels.contains(text)) {
            throw ProblemException.invalidArgument(field, text, "one of " + String.join(", ", labels));
        }
        return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
    }
}
