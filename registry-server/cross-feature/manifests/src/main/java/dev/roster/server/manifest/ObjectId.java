package dev.roster.server.manifest;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Grantee;
import dev.roster.server.store.Key;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an object that manifests can declare.
 *
 * @param ns its namespace, empty for users and groups
 * @param name empty if a namespace has only one of its kind
 */
record ObjectId(Section section, String ns, String name) implements Comparable<ObjectId> {

    private static final Comparator<ObjectId> ORDER = Comparator.comparing(ObjectId::section)
            .thenComparing(ObjectId::ns).thenComparing(ObjectId::name);

    /** Whether this is the Kubernetes controller's application or its grants, in the set of the deployment's manifest. */
    boolean isDeclaredByTheChart(@Nullable String owner) {
        return ApplyOptions.DEPLOYMENT_SET.equals(owner)
                && (equals(new ObjectId(Section.APPLICATIONS, "default", "kubernetes-controller"))
                        || (section == Section.GRANTS && name.equals("application:default:kubernetes-controller")));
    }

    static ObjectId of(Grantee holder) {
        String name = holder.name();
        int colon = name.indexOf(':');
        return switch (holder.kind()) {
            case USER -> new ObjectId(Section.USERS, "", name);
            case GROUP -> new ObjectId(Section.GROUPS, "", name);
            case APPLICATION -> new ObjectId(Section.APPLICATIONS, name.substring(0, colon), name.substring(colon + 1));
        };
    }

    NamespaceName namespace() {
        return new NamespaceName(ns);
    }

    NamespaceSelector selector() {
        return NamespaceSelector.parse(ns);
    }

    /** Whether these are grants on a pattern such as {@code pr-*}. */
    boolean isOnPattern() {
        return NamespacePattern.isValid(ns);
    }

    /** Returns the only object of another kind in the same namespace. */
    ObjectId sibling(Section other) {
        return new ObjectId(other, ns, "");
    }

    Key key() {
        return section.key(ns, name);
    }

    /** Returns where a caller must be an admin to see or declare it. */
    AccessScope scope() {
        return section.hasNamespace() && !isOnPattern() ? AccessScope.of(namespace()) : AccessScope.EVERYWHERE;
    }

    @Override
    public int compareTo(ObjectId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return section.noun + " " + ns + (ns.isEmpty() || name.isEmpty() ? "" : "/") + name;
    }
}
