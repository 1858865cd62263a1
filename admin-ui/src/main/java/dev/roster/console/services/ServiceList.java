package dev.roster.console.services;

import dev.roster.api.registry.ServiceNeed;
import dev.roster.api.registry.ServiceReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A page of the list of services, with the links that narrow it. */
record ServiceList(Query query, ServiceReport report) {

    /**
     * Services that need somebody equally.
     *
     * @param key of its heading, null in a list by name
     * @param count how many there are on all pages
     */
    record Group(@Nullable String key, int count, List<ServiceRow> rows) {}

    public List<Group> groups() {
        List<ServiceRow> rows = report.services().stream().map(ServiceRow::new).toList();
        if (byName()) {
            return List.of(new Group(null, report.total(), rows));
        }
        return Stream.of(ServiceNeed.values())
                .map(need -> new Group("services.need." + need, count(need),
                        rows.stream().filter(row -> row.health().need() == need).toList()))
                .filter(group -> !group.rows.isEmpty()).toList();
    }

    public List<Facet> facets() {
        List<Facet.Option> needs = new ArrayList<>(List.of(Facet.Option.of(query, "show", "services.all", "", all())));
        for (ServiceNeed need : ServiceNeed.values()) {
            Facet.Option option = Facet.Option.of(query, "show", "services.need." + need,
                    need.name().toLowerCase(Locale.ROOT), count(need));
            if (option.count() > 0 || option.current()) {
                needs.add(option);
            }
        }
        return Stream.concat(Stream.of(new Facet("services.show", needs, 0)),
                Facet.of("services.owner", query, "owner", report.owners(), report.total()).stream()).toList();
    }

    public boolean byName() {
        return "name".equals(query.get("sort"));
    }

    /** Whether the numbers are of a part of the namespace. */
    public boolean narrowed() {
        return query.get("q") != null || query.get("owner") != null;
    }

    /** Whether the namespace has no service that the user may see. */
    public boolean vacant() {
        return all() == 0 && !narrowed();
    }

    /** How many there are, whatever they need. */
    public int all() {
        return report.needs().stream().mapToInt(ServiceReport.NeedCount::services).sum();
    }

    public int needingAttention() {
        return count(ServiceNeed.ATTENTION);
    }

    private int count(ServiceNeed need) {
        return report.needs().stream().filter(each -> each.need() == need)
                .mapToInt(ServiceReport.NeedCount::services).sum();
    }
}
