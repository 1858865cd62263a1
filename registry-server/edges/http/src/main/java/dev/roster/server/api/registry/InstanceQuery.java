package dev.roster.server.api.registry;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.registry.Discovery.Selection;
import dev.roster.server.registry.InstanceFilter;
import dev.roster.server.registry.InstanceFilter.Equal;
import dev.roster.server.registry.InstanceFilter.Named;
import dev.roster.server.registry.InstanceFilter.Tagged;
import dev.roster.server.registry.InstanceOrder;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.web.FromQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The query parameters of an instance lookup. */
@FromQuery
record InstanceQuery(@Nullable String healthy, @Nullable String status, @Nullable String zone, @Nullable String cluster,
        @Nullable String version, List<String> tag, @Nullable String filter, @Nullable String selector,
        @Nullable String sort) {

    private static final int MAX_TAGS = 32;

    Selection selection() {
        List<InstanceFilter> filters = new ArrayList<>();
        equal(Named.STATUS, status == null ? null : checked(status), filters);
        equal(Named.ZONE, zone, filters);
        equal(Named.CLUSTER, cluster, filters);
        equal(Named.VERSION, version, filters);
        if (tag.size() > MAX_TAGS) {
            throw ProblemException.invalidArgument("tag", tag.size() + " tags", "at most " + MAX_TAGS + " tags");
        }
        tag.forEach(one -> filters.add(new Tagged(one)));
        if (filter != null) {
            filters.add(InstanceFilter.parse("filter", filter));
        }
        return new Selection(isHealthy(), new InstanceFilter.All(filters), selector,
                sort == null ? InstanceOrder.BY_ID : InstanceOrder.parse(sort));
    }

    private static void equal(Named attribute, @Nullable String value, List<InstanceFilter> filters) {
        if (value != null) {
            filters.add(new Equal(attribute, value));
        }
    }

    private boolean isHealthy() {
        return switch (healthy) {
            case "true" -> true;
            case "false" -> false;
            case null -> false;
            default -> throw ProblemException.invalidArgument("healthy", healthy, "true or false");
        };
    }

    private static String checked(String status) {
        List<String> labels = Arrays.stream(InstanceStatus.values()).map(InstanceStatus::label).toList();
        if (!labels.contains(status)) {
            throw ProblemException.invalidArgument("status", status,
                    labels.stream().collect(Collectors.joining(", ", "one of ", "")));
        }
        return status;
    }
}
