package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an instance reports about itself. A part that is null is not known. The edge checks sizes and masks texts. */
public record SelfReport(@Nullable Health health, @Nullable Lookups lookups, @Nullable Imports imports) {

    /** The result of a health check; {@code omitted} counts the components that are not listed. */
    public record Health(String status, @Nullable String group, List<Component> components, int omitted) {

        private Health withoutReasons() {
            return new Health(status, group, components.stream()
                    .map(one -> new Component(one.path(), one.status(), null, one.ignored())).toList(), omitted);
        }
    }

    /** A health indicator or a composite; an ignored one has no effect on the registration. */
    public record Component(String path, String status, @Nullable String reason, boolean ignored) {}

    /** The services that the instance has looked up. */
    public record Lookups(List<ServiceName> services, int omitted) {

        private Lookups readableBy(Caller caller, NamespaceName namespace) {
            List<ServiceName> readable = services.stream()
                    .filter(name -> caller.may(Role.READER, new ServiceKey(namespace, name).place())).toList();
            return new Lookups(readable, omitted + services.size() - readable.size());
        }
    }

    /** The configuration items that the instance imports, and its name among their clients. */
    public record Imports(String client, List<Item> items, int omitted) {

        private Imports readableBy(Caller caller) {
            List<Item> readable = items.stream().filter(item -> caller.may(Role.READER,
                    AccessScope.of(AccessScope.Kind.ITEMS, item.namespace(), item.name()))).toList();
            return new Imports(client, readable, omitted + items.size() - readable.size());
        }
    }

    /** The name of a configuration item. */
    public record Item(NamespaceName namespace, String name) {}

    /** Returns what a reader of the service may see. */
    SelfReport shownTo(Caller caller, ServiceKey service) {
        return new SelfReport(
                health == null || caller.may(Role.EDITOR, service.place()) ? health : health.withoutReasons(),
                lookups == null ? null : lookups.readableBy(caller, service.namespace()),
                imports == null ? null : imports.readableBy(caller));
    }
}
