package dev.roster.console.overview;

import dev.roster.api.overview.ApplicationListing;
import dev.roster.api.overview.ApplicationStatus;
import dev.roster.console.layout.Environments;
import dev.roster.console.layout.Slice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * The applications of the home page.
 *
 * @param columns the namespaces in their order; empty if there are so many that each cell names its own
 */
record ApplicationTable(List<Column> columns, Slice<Row> rows) {
    static final int ROWS = 25;

    private static final int MAX_COLUMNS = 6;

    record Column(String name, boolean production) {}

    /** @param link to its worst environment; if all are alike, to the last */
    record Row(String name, String link, List<Cell> cells) {}

    /** @param link null where the application does not exist */
    record Cell(String namespace, @Nullable String link, String mark, String health, String facts, int pending) {}

    static ApplicationTable of(ApplicationListing listing, Environments environments, MessageSource messages) {
        List<String> all = environments
                .inOrder(listing.statuses().stream().map(ApplicationStatus::namespace).distinct().toList());
        boolean aligned = all.size() <= MAX_COLUMNS;
        List<Row> rows = new ArrayList<>();
        for (List<ApplicationStatus> worstFirst : listing.statuses().stream()
                .collect(Collectors.groupingBy(ApplicationStatus::name, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            ApplicationStatus main = worstFirst.stream()
                    .filter(one -> one.health().equals(worstFirst.getFirst().health()))
                    .max(Comparator.comparingInt(one -> all.indexOf(one.namespace()))).orElseThrow();
            rows.add(new Row(Objects.requireNonNullElse(main.originalName(), main.name()), link(main), all.stream()
                    .map(namespace -> worstFirst.stream().filter(one -> one.namespace().equals(namespace)).findFirst()
                            .map(one -> cell(one, messages)).orElseGet(() -> new Cell(namespace, null, "", "", "", 0)))
                    .filter(cell -> aligned || cell.link != null).toList()));
        }
        return new ApplicationTable(
                all.stream().filter(_ -> aligned).map(name -> new Column(name, environments.isProduction(name)))
                        .toList(),
                new Slice<>(rows, listing.offset(), listing.total()));
    }

    static Cell cell(ApplicationStatus status, MessageSource messages) {
        Locale locale = LocaleContextHolder.getLocale();
        List<String> facts = new ArrayList<>();
        Double errors = status.errorPercent();
        if (errors != null) {
            facts.add(messages.getMessage("apps.errors", new Object[]{errors}, locale));
        }
        if (!status.versions().isEmpty()) {
            facts.add(status.versions().stream().limit(2)
                    .collect(Collectors.joining(", ", "", status.versions().size() > 2 ? ", …" : "")));
        }
        String mark = switch (status.health()) {
            case "failing", "down" -> "down";
            case "none" -> "out";
            default -> status.health();
        };
        return new Cell(status.namespace(), link(status), "status " + mark,
                messages.getMessage("apps.health." + status.health(),
                        new Object[]{status.healthyInstances(), status.instances()}, locale),
                String.join(" · ", facts), status.pendingChanges());
    }

    private static String link(ApplicationStatus status) {
        return "/console/ns/" + status.namespace() + "/apps/" + status.name();
    }

    public int previous() {
        return Math.max(0, rows.from() - ROWS);
    }
}
