package dev.roster.server.security;

import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.environment.Environment;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.store.ReadView;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names at which the result of a caller's access checks can change. Between them it stays the same. */
public final class GrantedNames {
    private final Caller caller;
    private final ReadView view;

    GrantedNames(Caller caller, ReadView view) {
        this.caller = caller;
        this.view = view;
    }

    /** Returns the namespaces that grants name, and the existing ones that their patterns cover. */
    public SortedSet<NamespaceName> namespaces() {
        return caller.rights().selectors().flatMap(selector -> switch (selector) {
            case NamespaceName name -> Stream.of(name);
            case NamespacePattern pattern -> Environment.covered(view, pattern).map(Environment::name);
        }).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the environment of one of the {@link #namespaces}, unless it is unused or deleted. */
    public Optional<Environment> environment(NamespaceName namespace) {
        return Environment.find(view, namespace).filter(found -> found.deleted() == null);
    }

    /** Returns the names and prefixes of resources, each after its own prefixes. The first is the empty one. */
    public SortedSet<String> stems(NamespaceName namespace, Kind kind) {
        return Stream.concat(Stream.of(""),
                caller.rights().applying(namespace).flatMap(grant -> stems(grant, namespace, kind)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<String> stems(Grant grant, NamespaceName namespace, Kind kind) {
        if (kind == Kind.ITEMS && grant.duty() != null && grant.name() != null) {
            // Applications that the caller cannot see are left out, so that their names are not revealed.
            return ApplicationItems.applicationsFrom(view, namespace, grant.name() + "-")
                    .filter(other -> Stream.of(Kind.SERVICES, Kind.ITEMS)
                            .anyMatch(part -> caller.may(Role.READER, AccessScope.of(part, namespace, other))))
                    .flatMap(other -> Stream.of(other, other + "-"));
        }
        if (kind == Kind.ITEMS && grant.kind() == Kind.SERVICES) {
            return Stream.of(RoutingRules.itemName(grant.stem()));
        }
        if (grant.kind() != kind || grant.name() == null) {
            return Stream.empty();
        }
        return Stream.of(kind == Kind.KV ? grant.keys().orElseThrow().from().utf8() : grant.stem());
    }
}
