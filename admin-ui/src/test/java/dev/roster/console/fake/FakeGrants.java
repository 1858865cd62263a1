package dev.roster.console.fake;

import static dev.roster.console.fake.FakeRoster.invalid;
import static dev.roster.console.fake.FakeRoster.refused;

import dev.roster.api.security.AccessReport;
import dev.roster.api.security.Application;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Group;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Identity;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Quota;
import dev.roster.api.security.Role;
import dev.roster.api.security.User;
import dev.roster.console.session.Rights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups, applications and grants of the fake server. Whoever calls holds its lock. */
final class FakeGrants {
    static final Quota UNLIMITED = new Quota(null, null, null, null);

    final Map<String, Group> groups = new TreeMap<>();
    /** By namespace and name. */
    final Map<String, Map<String, Application>> applications = new TreeMap<>();
    final Map<String, Quota> quotas = new TreeMap<>();
    private final Map<String, HolderGrants> grants = new TreeMap<>();
    private final FakeRoster server;

    FakeGrants(FakeRoster server) {
        this.server = server;
    }

    /** Who a user is, with what follows from the user's groups; a token may do its role at most. */
    Identity identity(String user, Role most) {
        Role everywhere = roles(user).max(Comparator.naturalOrder()).orElse(Role.NONE);
        Role limited = everywhere.compareTo(most) > 0 ? most : everywhere;
        Map<String, List<Grant>> granted = new TreeMap<>();
        of("user:" + user).forEach(
                one -> granted.computeIfAbsent(one.namespace(), ns -> new ArrayList<>()).addAll(one.grants()));
        Role highest = granted.values().stream().flatMap(List::stream).map(Grant::role).max(Comparator.naturalOrder())
                .filter(role -> role.compareTo(limited) > 0).orElse(limited);
        return new Identity(user, highest.compareTo(most) > 0 ? most : highest, limited == Role.NONE ? null : limited,
                granted.entrySet().stream().map(entry -> new NamespaceGrants(entry.getKey(), entry.getValue()))
                        .toList());
    }

    private Stream<Role> roles(String user) {
        return Stream.concat(Stream.of(orNone(server.users.get(user).role())),
                groups.values().stream().filter(group -> group.members().contains(user))
                        .map(group -> orNone(group.role())));
    }

    private static Role orNone(@Nullable Role role) {
        return role == null ? Role.NONE : role;
    }

    Group put(String name, GroupRequest request) {
        List<String> members = request.members() == null ? List.of() : request.members();
        for (String one : Stream.concat(Stream.of(name), members.stream()).toList()) {
            if (!one.matches("[a-z0-9._-]{1,63}")) {
                throw invalid("name", one, "1 to 63 characters of [a-z0-9._-]");
            }
        }
        Group present = groups.get(name);
        if (request.revision() != null && request.revision() != (present == null ? 0 : present.revision())) {
            throw refused(409, "conflict", "group " + name + " was changed, read it again", null);
        }
        members.stream().filter(member -> !server.users.containsKey(member)).findFirst().ifPresent(nobody -> {
            throw refused(404, "user-not-found", "no user " + nobody, null);
        });
        Role role = request.role() == Role.NONE ? null : request.role();
        groups.put(name, new Group(name, role, members, present == null ? server.now() : present.createdAt(),
                ++server.revision));
        return groups.get(name);
    }

    Application put(String namespace, String name, ApplicationRequest request, String by) {
        List<String> profiles = request.profiles() == null ? List.of() : request.profiles();
        profiles.stream().filter(profile -> !profile.matches("[A-Za-z0-9._-]{1,63}")).findFirst()
                .ifPresent(profile -> {
                    throw invalid("profiles", profile, "1 to 63 letters, digits, dots, hyphens and underscores");
                });
        if (!name.matches("[A-Za-z0-9._-]{1,128}")) {
            throw invalid("application", name, "1 to 128 letters, digits, dots, hyphens and underscores");
        }
        Application changed = new Application(namespace, name, profiles, by, server.now(), ++server.revision);
        applications.computeIfAbsent(namespace, ns -> new TreeMap<>()).put(name, changed);
        return changed;
    }

    void delete(String holder) {
        server.revision++;
        grants.keySet().removeIf(key -> key.startsWith(holder + " "));
    }

    /** What somebody was granted, by namespace; of a user, that of the groups too. */
    List<HolderGrants> of(String holder) {
        List<String> holders = new ArrayList<>(List.of(holder));
        groups.values().stream().filter(group -> group.members().contains(holder.replace("user:", "")))
                .forEach(group -> holders.add("group:" + group.name()));
        return grants.values().stream().filter(one -> holders.contains(one.holder())).toList();
    }

    List<HolderGrants> in(String namespace) {
        return grants.values().stream().filter(one -> one.namespace().equals(namespace)).toList();
    }

    HolderGrants get(String namespace, String holder) {
        HolderGrants present = grants.get(holder + " " + namespace);
        if (present == null) {
            throw refused(404, "holder-not-found", holder + " was granted nothing in namespace " + namespace, null);
        }
        return present;
    }

    void put(String namespace, String holder, List<Grant> wanted, long seen, String by) {
        HolderGrants present = grants.get(holder + " " + namespace);
        if (seen != (present == null ? 0 : present.revision())) {
            throw refused(409, "conflict", "what " + holder + " may do was changed, read it again", null);
        }
        wanted.stream().map(Grant::name).filter(name -> name != null && !name.matches("[A-Za-z0-9][\\w.:-]*\\*?"))
                .findFirst().ifPresent(name -> {
                    throw invalid("grants[0].name", name, "a name, or a prefix followed by *");
                });
        if (!exists(holder)) {
            throw refused(404, "holder-not-found", "no " + holder, null);
        }
        if (wanted.isEmpty()) {
            grants.remove(holder + " " + namespace);
        } else {
            grants.put(holder + " " + namespace,
                    new HolderGrants(holder, namespace, wanted, by, server.now(), ++server.revision));
        }
    }

    private boolean exists(String holder) {
        String[] parts = holder.split(":");
        return switch (parts[0]) {
            case "user" -> server.users.containsKey(parts[1]);
            case "group" -> groups.containsKey(parts[1]);
            default -> applications.getOrDefault(parts[1], Map.of()).containsKey(parts[2]);
        };
    }

    AccessReport whoMay(String namespace, Role role, Grant.@Nullable Kind kind, @Nullable String name) {
        List<AccessReport.Holder> found = new ArrayList<>();
        for (User user : server.users.values()) {
            if (orNone(user.role()).compareTo(role) >= 0) {
                found.add(new AccessReport.Holder("user:" + user.name(), label(user.role()) + " everywhere"));
            }
        }
        if (role == Role.READER && kind == Grant.Kind.SERVICES) {
            applications.getOrDefault(namespace, Map.of()).keySet().forEach(one -> found.add(new AccessReport.Holder(
                    "application:" + namespace + ":" + one, "reader as every application has for what is its own")));
        }
        for (HolderGrants one : in(namespace)) {
            one.grants().stream().filter(grant -> covers(namespace, grant, role, kind, name)).findFirst()
                    .ifPresent(grant -> found.add(new AccessReport.Holder(one.holder(), label(grant.role())
                            + (grant.kind() == null ? "" : " " + label(grant.kind()))
                            + (grant.name() == null ? "" : "/" + grant.name()))));
        }
        return new AccessReport(namespace, role, kind, name, found, false);
    }

    private static boolean covers(String namespace, Grant grant, Role role, Grant.@Nullable Kind kind,
            @Nullable String name) {
        Rights rights = new Rights(grant.role(), Role.NONE, List.of(new NamespaceGrants(namespace, List.of(grant))));
        return kind == null
                ? rights.may(role, namespace)
                : rights.may(role, namespace, kind, Objects.requireNonNullElse(name, ""));
    }

    private static String label(@Nullable Enum<?> value) {
        return String.valueOf(value).toLowerCase(Locale.ROOT);
    }
}
