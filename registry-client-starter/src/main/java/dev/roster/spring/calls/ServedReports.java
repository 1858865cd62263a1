package dev.roster.spring.calls;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.api.rollout.RequestReportResult;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.routing.InstanceLabels;
import dev.roster.spring.client.ApplicationName;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.client.ReadOnlyMode;
import dev.roster.spring.config.ReportedItems;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.registration.RosterRegistration;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/** Sends the reports of served requests while the application runs, under the names by which Roster knows it. */
final class ServedReports implements SmartLifecycle {
    private final ServedCounter counter;
    private final ApplicationContext context;
    private @Nullable ScheduledExecutorService thread;

    ServedReports(ServedCounter counter, ApplicationContext context) {
        this.counter = counter;
        this.context = context;
    }

    @Override
    public synchronized void start() {
        Environment environment = context.getEnvironment();
        RosterClient client = context.getBeanProvider(RosterClient.class).getIfUnique();
        RosterRegistration registration = environment.getProperty("roster.discovery.register", Boolean.class, true)
                ? context.getBeanProvider(RosterRegistration.class).getIfUnique()
                : null;
        boolean withItems = environment.getProperty("roster.config.reports.enabled", Boolean.class, true);
        ImportedItems imports = withItems ? context.getBeanProvider(ImportedItems.class).getIfUnique() : null;
        if (client == null || ReadOnlyMode.isOn(environment) || (registration == null && imports == null)) {
            return;
        }
        List<ReportedItems> others = withItems
                ? context.getBeanProvider(ReportedItems.class).stream().toList()
                : List.of();
        String service = registration == null ? ApplicationName.of(environment) : registration.getServiceId();
        ServedReporter reporter = new ServedReporter(counter, UUID.randomUUID().toString(),
                () -> identity(registration, imports, items(client.namespace(), imports, others)),
                report -> client.retryingFor(Duration.ZERO).api().ask(
                        ApiCall.post("/namespaces/{namespace}/services/{service}/request-reports", client.namespace(),
                                service)
                                .body(report),
                        RequestReportResult.class));
        thread = Executors.newSingleThreadScheduledExecutor(ApplicationThreads.named("roster-requests", environment));
        Future<?> unused = thread.scheduleWithFixedDelay(reporter::tick, 1, 1, TimeUnit.SECONDS);
    }

    private static ServedReporter.Identity identity(@Nullable RosterRegistration registration,
            @Nullable ImportedItems imports, Map<String, Long> items) {
        boolean refreshing = imports != null && imports.reports().stream()
                .anyMatch(one -> one.current() != one.applied() && !Objects.equals(one.rejected(), one.current()));
        return registration == null
                ? new ServedReporter.Identity(String.valueOf(Objects.requireNonNull(imports).identity().instance()),
                        null, items,
                        refreshing)
                : new ServedReporter.Identity(registration.getInstanceId(),
                        new InstanceLabels(null, List.of(), registration.getMetadata()).version(), items, refreshing);
    }

    private static Map<String, Long> items(String namespace, @Nullable ImportedItems imports,
            List<ReportedItems> others) {
        Map<String, Long> items = new LinkedHashMap<>();
        BiConsumer<String, Long> add = (name, version) -> {
            if (items.size() < RequestReportRequest.MAX_ITEMS) {
                items.putIfAbsent(name, version);
            }
        };
        if (imports != null) {
            imports.reports().forEach(one -> add.accept(one.item().namespace() + "/" + one.item().name(),
                    Objects.equals(one.rejected(), one.current()) ? one.applied() : one.current()));
        }
        others.stream().flatMap(other -> other.deliveries().stream())
                .forEach(one -> add.accept(namespace + "/" + one.name(),
                        Objects.requireNonNullElse(one.appliedVersion(), 0L)));
        return items;
    }

    @Override
    public synchronized void stop() {
        if (thread != null) {
            thread.shutdownNow();
            thread = null;
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return thread != null;
    }
}
