package dev.roster.server.protocol.nacos;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.registry.name.ForeignNames;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Maps the tenants of Nacos, which it also calls namespaces, to those of Roster. The results are in stored keys, so they must never change. */
public final class Tenants {
    /** The default tenant. */
    public static final String PUBLIC = "public";

    private static final Pattern TENANT = Pattern.compile("[\\w.:-]{1,128}");
    private static final Pattern FITTING = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final NamespaceName home;
    private final Set<NamespaceName> anonymous;

    /**
     * Creates the mapping.
     *
     * @param home the namespace of {@link #PUBLIC}
     * @param anonymous other tenants in which the anonymous role holds
     */
    public Tenants(NamespaceName home, List<String> anonymous) {
        this.home = home;
        this.anonymous = anonymous.stream().map(this::namespace).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the namespace of a tenant: that of the same name, or with a hash if the name does not fit or is taken by {@link #PUBLIC}. */
    public NamespaceName namespace(String tenant) {
        if (tenant.isEmpty() || tenant.equals(PUBLIC)) {
            return home;
        }
        if (FITTING.matcher(tenant).matches() && !tenant.equals(home.value())) {
            return new NamespaceName(tenant);
        }
        if (!TENANT.matcher(tenant).matches()) {
            throw new InvalidArgumentException("namespaceId", tenant,
                    "1 to 128 letters, digits, dots, colons, hyphens and underscores");
        }
        // No id has a space, so this one is always hashed.
        return new NamespaceName(ForeignNames.fold(ForeignNames.id(tenant + ' ').value()));
    }

    /** Returns a tenant by which clients reach a namespace. */
    public String tenant(NamespaceName namespace) {
        return namespace.equals(home) ? PUBLIC : namespace.value();
    }

    CallPipeline.Scope scope(String tenant) {
        NamespaceName namespace = namespace(tenant);
        return new CallPipeline.Scope(namespace, anonymous.contains(namespace));
    }
}
