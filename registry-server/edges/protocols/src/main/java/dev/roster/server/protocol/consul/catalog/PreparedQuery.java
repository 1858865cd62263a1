package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.consul.StoredQueries;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.name.ForeignNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The definition of a prepared query. Its components are Consul's fields, in responses and in the store. */
record PreparedQuery(String name, String session, Template template, Selection service, Dns dns) {
    private static final String PREFIX_MATCH = "name_prefix_match";
    /** Limit (Consul): Tags of a prepared query. */
    private static final int MAX_VALUES = 32;

    record Template(String type, String regexp, boolean removeEmptyTags) {}

    record Dns(String ttl) {}

    record Failover(long nearestN, List<String> datacenters, List<Target> targets) {}

    /** Both kinds name a data center that this one follows. */
    record Target(String peer, String datacenter) {}

    record Selection(String service, Failover failover, boolean onlyPassing, List<String> ignoreCheckIDs, String near,
            List<String> tags, Map<String, String> nodeMeta, Map<String, String> serviceMeta) {}

    /** Reads and validates a definition. */
    static PreparedQuery read(Fields fields) {
        Fields template = part(fields, "Template");
        Fields dns = part(fields, "DNS");
        if (dns.duration("TTL").filter(Duration::isNegative).isPresent()) {
            throw ConsulError.invalid("TTL", dns.text("TTL"), "0 or more");
        }
        PreparedQuery query = new PreparedQuery(fields.text("Name"), fields.text("Session"),
                new Template(template.text("Type"), template.text("Regexp"), template.flag("RemoveEmptyTags")),
                selection(part(fields, "Service")), new Dns(dns.text("TTL")));
        if (query.isTemplate() && !query.template.type.equals(PREFIX_MATCH)) {
            throw ConsulError.invalid("Template.Type", query.template.type, PREFIX_MATCH);
        }
        return query;
    }

    private static Selection selection(Fields fields) {
        if (fields.text("Service").isEmpty()) {
            throw ConsulError.invalid("Service.Service", "", "the name of a service");
        }
        if (fields.flag("Connect") || !fields.text("Peer").isEmpty() || !fields.text("SamenessGroup").isEmpty()) {
            throw new ConsulError(400, "Roster has no service mesh: leave out Connect, Peer and SamenessGroup");
        }
        if (fields.texts("Tags").size() > MAX_VALUES) {
            throw new InvalidArgumentException("Tags", fields.texts("Tags").size() + " tags", "at most " + MAX_VALUES);
        }
        Fields failover = part(fields, "Failover");
        long nearest = failover.number("NearestN", 0);
        if (nearest < 0) {
            throw ConsulError.invalid("NearestN", Long.toString(nearest), "0 or more");
        }
        List<Target> targets = failover.objects("Targets").stream()
                .map(target -> new Target(target.text("Peer"), target.text("Datacenter"))).toList();
        return new Selection(fields.text("Service"), new Failover(nearest, failover.texts("Datacenters"), targets),
                fields.flag("OnlyPassing"), fields.texts("IgnoreCheckIDs"), fields.text("Near"), fields.texts("Tags"),
                fields.textMap("NodeMeta"), fields.textMap("ServiceMeta"));
    }

    private static Fields part(Fields fields, String name) {
        return fields.object(name).orElseGet(() -> Fields.parse(new byte[0]));
    }

    static PreparedQuery of(StoredQueries.Query stored) {
        return read(Fields.parse(stored.definition().json().getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the stored form; rejects a template that cannot be filled in. */
    StoredQueries.Definition toStored() {
        var _ = forName(name);
        return new StoredQueries.Definition(name, isTemplate(),
                ForeignNames.service(name.isEmpty() ? service.service : name).value(), session,
                Wire.tree(this).toString());
    }

    private boolean isTemplate() {
        return !template.type.isEmpty();
    }

    /** Returns the query for a name that it was found by, with the variables of a template filled in. */
    PreparedQuery forName(String asked) {
        if (!isTemplate()) {
            return this;
        }
        QueryVariables values = new QueryVariables(name, template.regexp, asked);
        Failover failover = new Failover(service.failover.nearestN, values.fill(service.failover.datacenters),
                service.failover.targets.stream()
                        .map(to -> new Target(values.fill(to.peer), values.fill(to.datacenter))).toList());
        List<String> tags = values.fill(service.tags).stream()
                .filter(tag -> !template.removeEmptyTags || !tag.isEmpty()).toList();
        return new PreparedQuery(name, session, template,
                new Selection(values.fill(service.service), failover, service.onlyPassing,
                        values.fill(service.ignoreCheckIDs), values.fill(service.near), tags,
                        values.fill(service.nodeMeta), values.fill(service.serviceMeta)),
                dns);
    }
}
