package dev.roster.spring.config.report;

import dev.roster.api.config.BindingError;
import dev.roster.api.config.DeliveryReportRequest;
import dev.roster.api.config.ItemDeliveryRequest;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.registry.InstanceImports;
import dev.roster.client.ConfigReporter;
import dev.roster.spring.config.ItemName;
import dev.roster.spring.config.PropertyStates;
import dev.roster.spring.config.ReportedItems;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.RosterConfigSource;
import dev.roster.spring.config.load.ConfigImport;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.health.ApplicationHealth;
import dev.roster.spring.health.ApplicationHealth.State;
import dev.roster.spring.health.ApplicationHealthChangedEvent;
import dev.roster.spring.registration.InstanceImportsSource;
import dev.roster.spring.registration.RosterRegistration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Reports the application's configuration state and health to Roster. Uses the client's threads, so that the
 * application never blocks.
 */
public final class RosterConfigReports
        implements
            SmartLifecycle,
            ConfigReporter.Source,
            InstanceImportsSource,
            ApplicationListener<ApplicationHealthChangedEvent> {

    /** What Roster takes: items of a report, errors and properties of an item, characters of a text. */
    private static final int MAX_ITEMS = 100;
    private static final int MAX_ERRORS = 20;
    private static final int MAX_PROPERTIES = 100;
    private static final int MAX_CHARACTERS = 500;

    private final ImportedItems source;
    private final @Nullable ApplicationHealth health;
    private final @Nullable PropertyStates states;
    private final @Nullable RosterRegistration registration;
    private final List<ReportedItems> others;
    private final boolean sending;
    private volatile @Nullable ConfigReporter reporter;

    /**
     * Creates the reporter without starting it.
     *
     * @param health checks the application's health, null if it is unknown
     * @param states null if the application does not refresh with Roster's refresher
     * @param registration null if the application does not register
     * @param sending false for a read-only application
     */
    public RosterConfigReports(ImportedItems source, @Nullable ApplicationHealth health,
            @Nullable PropertyStates states, @Nullable RosterRegistration registration, List<ReportedItems> others,
            boolean sending) {
        this.sending = sending;
        this.others = others;
        this.source = source;
        this.health = health;
        this.states = states;
        this.registration = registration;
    }

    @Override
    public void start() {
        if (!sending) {
            return;
        }
        ConfigReporter begun = source.client().reportConfig(Objects.requireNonNull(source.identity().instance()),
                this);
        reporter = begun;
        source.onReport(begun::changed);
        others.forEach(other -> other.onDelivery(begun::changed));
        begun.changed();
    }

    @Override
    public void stop() {
        ConfigReporter running = reporter;
        reporter = null;
        source.onReport(() -> {});
        if (running != null) {
            running.close();
        }
    }

    @Override
    public boolean isRunning() {
        return reporter != null;
    }

    // A gray release may bake for less time than there is between the reporter's own health checks.
    @Override
    public void onApplicationEvent(ApplicationHealthChangedEvent event) {
        ConfigReporter running = reporter;
        if (running != null) {
            running.changed();
        }
    }

    @Override
    public Map<String, DeliveryReportRequest> reports() {
        Map<String, List<ItemDeliveryRequest>> items = new TreeMap<>();
        // First, so that no revision is newer than the states that are reported with it.
        Map<ItemName, Long> revisions = source.imports().stream()
                .collect(Collectors.toMap(ConfigImport::name, ConfigImport::appliedRevision));
        for (RosterConfigSource.Report report : source.reports()) {
            List<ItemDeliveryRequest> ofNamespace = items.computeIfAbsent(report.item().namespace(),
                    name -> new ArrayList<>());
            if (ofNamespace.size() < MAX_ITEMS) {
                ofNamespace.add(item(report, revisions.getOrDefault(report.item(), 0L)));
            }
        }
        others.stream().flatMap(other -> other.deliveries().stream()).forEach(item -> {
            List<ItemDeliveryRequest> own = items.computeIfAbsent(source.namespace(), name -> new ArrayList<>());
            if (own.size() < MAX_ITEMS && own.stream().noneMatch(one -> Objects.equals(one.name(), item.name()))) {
                own.add(item);
            }
        });
        Boolean healthy = healthy();
        Map<String, DeliveryReportRequest> reports = new TreeMap<>();
        items.forEach((namespace, ofNamespace) -> reports.put(namespace, report(healthy, ofNamespace)));
        return reports;
    }

    @Override
    public void afterReports() {
        source.starts().reportIfDue();
    }

    @Override
    public InstanceImports imports() {
        List<String> items = source.reports().stream()
                .map(report -> report.item().namespace() + "/" + report.item().name()).sorted().toList();
        List<String> listed = items.stream().limit(InstanceImports.MAX_ITEMS).toList();
        return new InstanceImports(Objects.requireNonNull(source.identity().instance()), listed,
                items.size() - listed.size());
    }

    private DeliveryReportRequest report(@Nullable Boolean healthy, List<ItemDeliveryRequest> items) {
        String application = cut(source.application(), 128);
        RosterRegistration own = registration;
        return own == null || own.getPort() <= 0
                ? new DeliveryReportRequest(application, healthy, items)
                : new DeliveryReportRequest(application, healthy, items, own.getServiceId(), own.getInstanceId());
    }

    private @Nullable Boolean healthy() {
        try {
            return health == null ? null : health.ask().state() != State.ILL;
        } catch (RuntimeException e) {
            // An indicator of the application may throw anything: that is no good health.
            return false;
        }
    }

    private ItemDeliveryRequest item(RosterConfigSource.Report report, long revision) {
        Long rejected = report.rejected();
        List<BindingError> errors = List.of();
        if (rejected != null && rejected == report.current()) {
            errors = report.problems().isEmpty()
                    ? List.of(new BindingError(null, cut(report.reason(), MAX_CHARACTERS)))
                    : report.problems().stream().limit(MAX_ERRORS).map(RosterConfigReports::error).toList();
        }
        return new ItemDeliveryRequest(report.item().name(), report.current(), report.applied(), errors,
                states == null ? null : properties(states.of(report)), revision == 0 ? null : revision);
    }

    /** The server rejects a report that has a blank name, or a name twice, as two long ones may after the cut. */
    private static List<PropertyReport> properties(List<PropertyReport> all) {
        Map<String, PropertyReport> byName = new LinkedHashMap<>();
        all.stream().filter(one -> !one.name().isBlank()).limit(MAX_PROPERTIES)
                .forEach(one -> byName.computeIfAbsent(cut(one.name(), MAX_CHARACTERS),
                        name -> new PropertyReport(name, one.state(),
                                one.detail() == null ? null : cut(one.detail(), MAX_CHARACTERS), one.version())));
        return List.copyOf(byName.values());
    }

    private static BindingError error(Problem problem) {
        return new BindingError(cut(problem.property(), MAX_CHARACTERS), cut(problem.reason(), MAX_CHARACTERS));
    }

    private static String cut(@Nullable String text, int characters) {
        String given = text == null || text.isBlank() ? "unknown" : text;
        return given.length() <= characters ? given : given.substring(0, characters);
    }
}
