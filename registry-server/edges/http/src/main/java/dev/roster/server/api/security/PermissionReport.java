package dev.roster.server.api.security;

import dev.roster.api.security.Identity;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Permissions;
import dev.roster.api.security.Permissions.HeldPermission;
import dev.roster.api.security.Permissions.NamespacePermissions;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.Environment;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.GrantedNames;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what a caller may do. It has no rules of its own, but asks the checks that enforce them about each name. */
record PermissionReport(Caller caller, GrantedNames granted) {
    /** What the admin of a pattern can use before any namespace matches it. */
    private static final Set<Permission> BY_PATTERN = Set.of(Permission.ADMINISTER, Permission.CREATE_NAMESPACE);

    Permissions of(Identity identity, boolean limited) {
        List<Permission> everywhere = all().filter(one -> isHeld(one, AccessScope.EVERYWHERE)).toList();
        Map<List<HeldPermission>, List<String>> namespaces = new LinkedHashMap<>();
        for (NamespaceName namespace : granted.namespaces()) {
            Map<Kind, Set<String>> stems = new EnumMap<>(Kind.class);
            List<HeldPermission> held = all().filter(one -> !everywhere.contains(one))
                    .flatMap(one -> held(one, namespace, stems).stream()).toList();
            if (!held.isEmpty()) {
                namespaces.computeIfAbsent(held, _ -> new ArrayList<>()).add(namespace.value());
            }
        }
        List<Permission> inSome = namespaces.keySet().stream().flatMap(List::stream).filter(HeldPermission::general)
                .map(HeldPermission::permission).toList();
        return new Permissions(identity, everywhere,
                all().filter(one -> everywhere.contains(one) || inSome.contains(one)
                        || (BY_PATTERN.contains(one) && caller.rights().allowByAPattern(Role.ADMIN))).toList(),
                namespaces.entrySet().stream().map(some -> new NamespacePermissions(some.getValue(), some.getKey()))
                        .toList(),
                limited ? true : null);
    }

    /** Leaves out each entry that says the same as a shorter prefix. */
    private Optional<HeldPermission> held(Permission permission, NamespaceName namespace,
            Map<Kind, Set<String>> stems) {
        Kind kind = WireGrants.kind(permission.kind());
        HeldPermission held = new HeldPermission(permission,
                permission == Permission.UNDO_IN_EMERGENCY
                        || caller.withDeleted().maySomewhere(role(permission), namespace, kind),
                new TreeMap<>(), new TreeMap<>());
        for (String stem : kind == null
                ? Set.of("")
                : stems.computeIfAbsent(kind, _ -> granted.stems(namespace, kind))) {
            boolean below = isHeld(permission, namespace, kind, stem, true);
            if (below != held.byPrefix(stem)) {
                held.prefixes().put(stem, below);
            }
            if (!stem.isEmpty() && isHeld(permission, namespace, kind, stem, false) != below) {
                held.names().put(stem, !below);
            }
        }
        return Optional.of(held).filter(_ -> !held.names().isEmpty() || !held.prefixes().isEmpty());
    }

    private boolean isHeld(Permission permission, NamespaceName namespace, @Nullable Kind kind, String stem,
            boolean prefix) {
        if (kind == Kind.KV) {
            return caller.mayKeys(role(permission), namespace, stem, prefix);
        }
        // No resource has a star in its name, so only a grant on a prefix covers such a name.
        return isHeld(permission, new AccessScope(namespace, kind, kind == null ? null : prefix ? stem + "*" : stem));
    }

    private boolean isHeld(Permission permission, AccessScope place) {
        boolean byRole = caller.may(role(permission), place);
        NamespaceName namespace = place.namespace();
        return switch (permission) {
            case CREATE_NAMESPACE -> caller.withDeleted().may(Role.ADMIN, place)
                    && (namespace == null || granted.environment(namespace).isEmpty());
            case DELETE_NAMESPACE -> byRole
                    && (namespace == null || granted.environment(namespace).filter(Environment::production).isEmpty());
            case GRANT_ADMIN -> byRole && (namespace == null || !caller.rights().administerByPattern(namespace));
            case SHARE_SECRETS -> byRole && (namespace == null || caller.mayShareSecrets(namespace));
            case SCHEDULE_CHANGES -> byRole && caller.isKnownLater();
            case UNDO_IN_EMERGENCY -> !Caller.isApplication(caller.name())
                    && (byRole || (place.name() != null && caller.isOnCall(place)));
            default -> byRole;
        };
    }

    private static Stream<Permission> all() {
        return Stream.of(Permission.values());
    }

    private static Role role(Permission permission) {
        return WireSecurity.read(permission.role());
    }
}
