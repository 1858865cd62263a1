package dev.roster.server.api.security;

import dev.roster.api.security.Grant;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.GrantSet;
import dev.roster.server.security.Grants.Granted;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps grants between API records and the security feature. */
final class WireGrants {

    private WireGrants() {}

    static Grant grant(dev.roster.server.security.Grant grant) {
        var role = WireSecurity.role(grant.role());
        return grant.owned().map(application -> new Grant(role, Grant.Kind.OWNER, application))
                .or(() -> grant.onCallFor()
                        .map(application -> new Grant(role, Grant.Kind.ON_CALL,
                                application.isEmpty() ? null : application)))
                .orElseGet(() -> new Grant(role, kind(grant.kind()), grant.name()));
    }

    static HolderGrants record(Granted granted) {
        return new HolderGrants(granted.holder().toString(), granted.namespace().value(),
                granted.grants().stream().map(WireGrants::grant).toList(), granted.by(), granted.at(),
                granted.revision());
    }

    /** Reads grants, and reports an error with its index in the list. */
    static List<dev.roster.server.security.Grant> read(String field, @Nullable List<Grant> sent) {
        List<dev.roster.server.security.Grant> grants = new ArrayList<>();
        int index = 0;
        for (Grant grant : sent == null ? List.<Grant>of() : sent) {
            String path = field + "[" + index++ + "]";
            if (grant == null || grant.role() == null) {
                throw ProblemException.invalidArgument(path + ".role", null, "reader, application, editor or admin");
            }
            if (grant.kind() == Grant.Kind.ALL && grant.name() == null) {
                throw ProblemException.invalidArgument(path + ".name", null,
                        "a name or a prefix (orders-*) with the kind all; omit the kind for the whole namespace");
            }
            try {
                for (Grant one : Grant.expand(List.of(grant))) {
                    grants.add(read(one));
                }
            } catch (InvalidArgumentException e) {
                throw ProblemException.invalidArgument(path + "." + e.field(), e.value(), e.expected());
            }
        }
        return grants;
    }

    private static dev.roster.server.security.Grant read(Grant grant) {
        Role role = WireSecurity.read(grant.role());
        return switch (grant.kind()) {
            case OWNER -> dev.roster.server.security.Grant.owning(role, grant.name());
            case ON_CALL -> dev.roster.server.security.Grant.onCall(role, grant.name());
            case null, default -> new dev.roster.server.security.Grant(role, kind(grant.kind()), grant.name());
        };
    }

    static List<NamespaceGrants> byNamespace(Map<NamespaceSelector, GrantSet> granted) {
        return granted.entrySet().stream().map(entry -> new NamespaceGrants(entry.getKey().value(),
                entry.getValue().withImplied().stream().map(WireGrants::grant).toList())).toList();
    }

    static SortedMap<NamespaceSelector, List<dev.roster.server.security.Grant>> readByNamespace(
            @Nullable List<NamespaceGrants> sent) {
        SortedMap<NamespaceSelector, List<dev.roster.server.security.Grant>> granted = new TreeMap<>();
        int index = 0;
        for (NamespaceGrants grants : sent == null ? List.<NamespaceGrants>of() : sent) {
            String path = "grants[" + index++ + "]";
            if (grants == null || grants.namespace() == null) {
                throw ProblemException.invalidArgument(path + ".namespace", null, "the name of a namespace");
            }
            granted.put(NamespaceSelector.parse(grants.namespace()),
                    read(path + ".grants", List.copyOf(grants.grants())));
        }
        return granted;
    }

    static Grant.@Nullable Kind kind(@Nullable Kind kind) {
        return switch (kind) {
            case null -> null;
            case SERVICES -> Grant.Kind.SERVICES;
            case ITEMS -> Grant.Kind.ITEMS;
            case KEYS -> Grant.Kind.KEYS;
            case KV -> Grant.Kind.KV;
        };
    }

    static @Nullable Kind kind(Grant.@Nullable Kind kind) {
        return switch (kind) {
            case null -> null;
            case SERVICES -> Kind.SERVICES;
            case ITEMS -> Kind.ITEMS;
            case KEYS -> Kind.KEYS;
            case KV -> Kind.KV;
            case ALL, OWNER, ON_CALL -> throw new IllegalArgumentException(kind + " is no kind of resource");
        };
    }

    /** Returns a role for a response; null for {@link Role#NONE}, which the API expresses by leaving the role out. */
    static dev.roster.api.security.@Nullable Role orNull(Role role) {
        return role == Role.NONE ? null : WireSecurity.role(role);
    }
}
