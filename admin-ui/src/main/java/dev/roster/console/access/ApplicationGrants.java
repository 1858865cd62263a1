package dev.roster.console.access;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Group;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Those grants of a holder that reach an application's service, main item, flags or routing rules.
 *
 * @param members of a group; empty if the user may not list groups
 */
record ApplicationGrants(String holder, String namespace, List<Grant> grants, List<String> members) {

    /** Lists the holders for an admin of the namespace, the team first. */
    static List<ApplicationGrants> list(Api api, Rights rights, String ns, String application) {
        Map<String, List<String>> members = rights.mayEverywhere(Permission.ADMINISTER)
                ? api.all(ApiCall.get("/groups"), Group.class)
                        .collect(Collectors.toMap(group -> "group:" + group.name(), Group::members))
                : Map.of();
        return api.all(ApiCall.get("/namespaces/{ns}/grants", ns), HolderGrants.class)
                .filter(held -> !held.holder().equals("application:" + ns + ":" + application))
                .map(held -> new ApplicationGrants(held.holder(), held.namespace(),
                        Grant.collapse(held.grants()).stream().filter(grant -> reaches(grant, application)).toList(),
                        members.getOrDefault(held.holder(), List.of())))
                .filter(held -> !held.grants.isEmpty()).sorted(Comparator.comparing(held -> !held.isTeam())).toList();
    }

    /** Returns the user's own, without those that the server derives from owning and from being on call. */
    static List<Grant> of(Rights rights, String ns, String application) {
        List<Grant> all = Grant.collapse(OwnGrants.atMost(rights.identity(), Role.ADMIN, ns).grants());
        return all.stream().filter(grant -> reaches(grant, application))
                .filter(grant -> all.stream().noneMatch(other -> implies(other, grant)))
                .sorted(Comparator.comparing(grant -> grant.kind() != Kind.OWNER)).toList();
    }

    public boolean isTeam() {
        return grants.stream().anyMatch(grant -> grant.kind() == Kind.OWNER);
    }

    private static boolean reaches(Grant grant, String application) {
        return switch (grant.kind()) {
            case null -> true;
            case SERVICES, OWNER, ON_CALL -> OwnGrants.covers(grant.name(), application);
            case ITEMS, ALL -> items(application).anyMatch(item -> OwnGrants.covers(grant.name(), item));
            case KEYS, KV -> false;
        };
    }

    private static boolean implies(Grant source, Grant grant) {
        String application = source.name();
        Role role = source.kind() == Kind.OWNER
                ? source.role()
                : source.kind() == Kind.ON_CALL ? Role.READER : Role.NONE;
        return application != null && grant.role() == role
                && (grant.kind() == Kind.SERVICES || grant.kind() == Kind.ITEMS)
                && Stream.concat(items(application), Stream.of(application + "-*"))
                        .anyMatch(name -> name.equals(grant.name()));
    }

    private static Stream<String> items(String application) {
        return Stream.of("", "roster.flags.", "roster.routing.").map(prefix -> prefix + application);
    }
}
