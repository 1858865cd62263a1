package dev.roster.console.session;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Identity;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import dev.roster.routing.Lanes;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the signed-in user may do where. Only pages are chosen by it, the server decides itself. Controllers take it as a parameter.
 *
 * @param highest the highest role that the user has anywhere
 * @param everywhere the role in all namespaces, and in what belongs to none
 * @param grants what else was granted, by namespace
 */
public record Rights(Role highest, Role everywhere, List<NamespaceGrants> grants) {

    public Rights {
        grants = List.copyOf(grants);
    }

    static Rights of(Identity identity) {
        Role everywhere = identity.everywhere();
        return new Rights(identity.role(), everywhere == null ? Role.NONE : everywhere, identity.grants());
    }

    static Rights of(Role everywhere) {
        return new Rights(everywhere, everywhere, List.of());
    }

    /** Whether the user has this role in all namespaces. */
    public boolean mayEverywhere(Role needed) {
        return includes(everywhere, needed);
    }

    /** Whether the user has this role in a namespace as a whole. */
    public boolean may(Role needed, String namespace) {
        return mayEverywhere(needed)
                || in(namespace).anyMatch(grant -> grant.kind() == null && includes(grant.role(), needed));
    }

    /** Whether the user has this role on one thing. */
    public boolean may(Role needed, String namespace, Kind kind, String name) {
        String scope = kind == Kind.SERVICES ? Lanes.baselineOf(name) : name;
        return may(needed, namespace) || in(namespace).anyMatch(
                grant -> grant.kind() == kind && covers(grant.name(), scope) && includes(grant.role(), needed));
    }

    /** Whether the user has this role on anything of a kind. */
    public boolean maySome(Role needed, String namespace, Kind kind) {
        return may(needed, namespace)
                || in(namespace).anyMatch(grant -> grant.kind() == kind && includes(grant.role(), needed));
    }

    /** Whether the user is on call for anything in a namespace. */
    public boolean isOnCall(String namespace) {
        return in(namespace).anyMatch(grant -> grant.kind() == Kind.ON_CALL);
    }

    /** Whether the user edits an item, or is on call for the application that it is named after. */
    public boolean mayUndo(String namespace, String item) {
        String stem = item.replaceFirst("^roster\\.(flags|routing)\\.", "") + '-';
        return may(Role.EDITOR, namespace, Kind.ITEMS, item)
                || in(namespace).anyMatch(grant -> grant.kind() == Kind.ON_CALL
                        && (grant.name() == null || stem.startsWith(grant.name() + '-')));
    }

    /** Whether there is anything for the user in a namespace. */
    public boolean enter(String namespace) {
        return mayEverywhere(Role.READER) || in(namespace).findAny().isPresent();
    }

    /** The namespaces in which the user was granted something, in order. */
    public List<String> namespaces() {
        return grants.stream().map(NamespaceGrants::namespace).filter(name -> !name.endsWith("*")).sorted().toList();
    }

    /** What the user was granted in a namespace. Only the server knows that a pattern leaves out production. */
    public Stream<Grant> in(String namespace) {
        return grants.stream().filter(each -> covers(each.namespace(), namespace))
                .flatMap(each -> each.grants().stream());
    }

    /** What the user may do in a namespace with a role at most, to limit a token to it; nothing, if that is so. */
    public NamespaceGrants atMost(Role role, String namespace) {
        Stream<Grant> all = Stream.concat(Stream.of(new Grant(everywhere)), in(namespace));
        return new NamespaceGrants(namespace, all.filter(grant -> grant.role() != Role.NONE)
                .map(grant -> new Grant(includes(role, grant.role()) ? grant.role() : role, grant.kind(), grant.name()))
                .distinct().toList());
    }

    /** Stops a page that is for those who have a role in all namespaces. */
    public void requireEverywhere(Role needed) {
        require(mayEverywhere(needed), null, new Grant(needed));
    }

    /** Stops a page that is for those who have a role in a namespace as a whole. */
    public void require(Role needed, String namespace) {
        require(may(needed, namespace), namespace, new Grant(needed));
    }

    /** Stops a page that is for those who have a role on one thing, or on anything of the kind if there is no name. */
    public void require(Role needed, String namespace, Kind kind, String name) {
        boolean enough = name.isEmpty() ? maySome(needed, namespace, kind) : may(needed, namespace, kind, name);
        require(enough, namespace, new Grant(needed, kind, name.isEmpty() ? null : name));
    }

    private static void require(boolean enough, @Nullable String namespace, Grant missing) {
        if (!enough) {
            throw new MissingRightException(missing, namespace);
        }
    }

    private static boolean includes(Role held, Role needed) {
        return held.compareTo(needed) >= 0;
    }

    /** Whether the name or prefix of a grant covers a name; null covers all. */
    public static boolean covers(@Nullable String granted, String name) {
        if (granted == null) {
            return true;
        }
        boolean prefix = granted.endsWith("*");
        // Names of keys have %XX for some bytes; no other name has a % or a +.
        String stem = URLDecoder.decode(granted.replace("*", "").replace("+", "%2B"), StandardCharsets.UTF_8);
        return prefix ? name.startsWith(stem) : name.equals(stem);
    }
}
