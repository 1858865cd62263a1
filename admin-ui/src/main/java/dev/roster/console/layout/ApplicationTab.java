package dev.roster.console.layout;

import dev.roster.api.security.Permission;
import dev.roster.console.session.Rights;
import dev.roster.routing.Lanes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The tab of an application that a page belongs to. */
record ApplicationTab(String application, Tab tab) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");

    /** Its message is {@code app.tab.<key>}. */
    enum Tab {
        OVERVIEW, CONFIGURATION, FLAGS, TRAFFIC, INSTANCES, LOG_LEVELS, ACTIVITY, ACCESS
    }

    /** @param parameter gives those of the query */
    static Optional<ApplicationTab> of(String path, Function<String, @Nullable String> parameter) {
        String[] parts = path.split("/", -1);
        if (parts.length < 5 || !parts[2].equals("ns")) {
            return Optional.empty();
        }
        String name = parts.length > 5 ? parts[5] : null;
        String below = parts.length > 6 ? parts[6] : "";
        return switch (parts[4]) {
            case "apps" -> of(name, below.isEmpty() ? Tab.OVERVIEW : Tab.ACTIVITY);
            case "effective" -> of(parameter.apply("application"), Tab.CONFIGURATION);
            case "flags" -> of(below.isEmpty() ? parameter.apply("set") : name, Tab.FLAGS);
            case "services" -> of(name,
                    Map.of("routing", Tab.TRAFFIC, "log-levels", Tab.LOG_LEVELS).getOrDefault(below, Tab.INSTANCES));
            case "applications" -> of(name, Tab.ACCESS);
            default -> Optional.empty();
        };
    }

    private static Optional<ApplicationTab> of(@Nullable String name, Tab tab) {
        return Optional.ofNullable(name).filter(NAME.asMatchPredicate())
                .filter(valid -> !valid.equals("application") && !valid.startsWith("roster."))
                .map(valid -> new ApplicationTab(Lanes.baselineOf(valid), tab));
    }

    String path(String namespace, Tab other) {
        return "/console/ns/" + namespace + switch (other) {
            case OVERVIEW -> "/apps/" + application;
            case CONFIGURATION -> "/effective?application=" + application;
            case FLAGS -> "/flags?set=" + application;
            case TRAFFIC -> "/services/" + application + "/routing";
            case INSTANCES -> "/services/" + application;
            case LOG_LEVELS -> "/services/" + application + "/log-levels";
            case ACTIVITY -> "/apps/" + application + "/activity";
            case ACCESS -> "/applications/" + application;
        };
    }

    boolean isOffered(Tab other, Rights rights, String namespace) {
        boolean service = rights.may(Permission.READ_SERVICES, namespace, application);
        boolean item = rights.may(Permission.READ_ITEMS, namespace, application);
        return switch (other) {
            case OVERVIEW, ACTIVITY, ACCESS -> service || item;
            case CONFIGURATION -> item;
            case FLAGS -> rights.may(Permission.READ_ITEMS, namespace, "roster.flags." + application);
            case TRAFFIC, INSTANCES -> service;
            case LOG_LEVELS -> rights.may(Permission.OPERATE_SERVICES, namespace, application);
        };
    }
}
