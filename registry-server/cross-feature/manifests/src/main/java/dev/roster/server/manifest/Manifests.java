package dev.roster.server.manifest;

import dev.roster.api.manifest.ApplyRequest;
import dev.roster.api.manifest.ApplyResult;
import dev.roster.api.manifest.ManifestChange.ManifestAction;
import dev.roster.api.manifest.ManifestFiles;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.HistoryPolicies;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.git.GitSources;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.manifest.Plan.Step;
import dev.roster.server.namespaces.EnvironmentDeletions;
import dev.roster.server.namespaces.Environments;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.retirement.Retirements;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Applications;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Groups;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Role;
import dev.roster.server.security.Users;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Previews, applies and exports manifests. Thread-safe; a member works on one request at a time, which bounds memory. */
public final class Manifests {

    private static final Logger log = LoggerFactory.getLogger(Manifests.class);
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final Store store;
    private final Namespaces namespaces;
    private final Ownership ownership;
    private final Function<Section, SectionMapper> mappers;
    private final Semaphore turn = new Semaphore(1, true);

    public Manifests(Store store, Namespaces namespaces, Users users, Groups groups, Applications applications,
            Retirements retirements, Grants grants, Quotas quotas, NamespaceRules rules, HistoryPolicies policies,
            GitSources sources, SecretStores secretStores, ServiceDefinitions definitions,
            Environments environments, EnvironmentDeletions environmentDeletions, InstantSource clock) {
        this.store = store;
        this.namespaces = namespaces;
        ownership = new Ownership(store);
        mappers = section -> switch (section) {
            case USERS -> new AccessMappers.UserMapper(users);
            case GROUPS -> new AccessMappers.GroupMapper(groups);
            case APPLICATIONS -> new AccessMappers.ApplicationMapper(applications, retirements);
            case GRANTS -> new AccessMappers.GrantMapper(grants);
            case NAMESPACES -> new EnvironmentMapper(environments, environmentDeletions, store, clock);
            case QUOTA -> new NamespaceMappers.QuotaMapper(quotas);
            case PUBLISH_RULES -> new NamespaceMappers.RulesMapper(rules);
            case HISTORY_POLICY -> new NamespaceMappers.HistoryMapper(policies);
            case ROLLOUT_POLICY -> new RolloutPolicyMapper(rules);
            case SECRET_STORES -> new SecretStoreMapper(secretStores);
            case GIT -> new GitMapper(sources);
            case SERVICES -> new ServiceMapper(definitions, store);
        };
    }

    /**
     * Exports what the caller administers, except the objects that the Helm chart declares.
     *
     * @param only the one namespace to export; null for all, with users and groups
     */
    public ManifestFiles export(Caller caller, @Nullable NamespaceName only) {
        if (only != null) {
            caller.require(Role.ADMIN, AccessScope.of(only));
        }
        return inTurn(() -> {
            CurrentState current = current(caller);
            SortedMap<ObjectId, Object> forms = current.forms();
            forms.keySet().removeIf(id -> id.isDeclaredByTheChart(current.owners().get(id)));
            if (only != null) {
                List<String> known = forms.keySet().stream().map(ObjectId::ns).filter(ns -> !ns.isEmpty()).distinct()
                        .toList();
                if (!known.contains(only.value())) {
                    throw new InvalidArgumentException("namespace", only,
                            "one that exists" + Mistakes.suggestion(known, only.value()));
                }
                forms.keySet().removeIf(id -> !id.ns().equals(only.value()));
            }
            return ManifestWriter.write(forms);
        });
    }

    /** Returns what {@link #apply} would do. */
    public ApplyResult preview(Caller caller, ApplyRequest request) {
        ApplyOptions options = ApplyOptions.of(caller, request);
        return inTurn(() -> new Plan(caller, options, current(caller), mappers).result());
    }

    /** Validates all files, and then makes the changes one by one. */
    public ApplyResult apply(Caller caller, ApplyRequest request) {
        return apply(caller, ApplyOptions.of(caller, request), false);
    }

    /** Applies the manifest of the server's own settings. Changing those is the confirmation, and there is only one. */
    public void applyDeployment(Caller caller, ApplyRequest request) {
        var _ = apply(caller, ApplyOptions.of(caller, request), true);
    }

    private ApplyResult apply(Caller caller, ApplyOptions options, boolean confirmed) {
        AuditContext.addToTarget("set", options.set());
        return inTurn(() -> {
            Plan plan = new Plan(caller, options, current(caller), mappers);
            Deletions.require(confirmed ? List.of() : plan.deletions());
            unaudited(ownership::dropStale);
            List<Step> steps = plan.steps();
            for (int done = 0; done < steps.size(); done++) {
                Step step = steps.get(done);
                try {
                    run(caller, step, options.set());
                } catch (RuntimeException e) {
                    log.warn("Applying the set {} stopped at {}", options.set(), step.id(), e);
                    throw new ProblemException(ProblemReport.of(ProblemKind.OUTCOME_UNKNOWN,
                            "Stopped after " + done + " of "
                                    + steps.size() + " changes, at " + step.id() + ": " + e.getMessage()
                                    + ". Apply again to continue"));
                }
            }
            return plan.result();
        });
    }

    private void run(Caller caller, Step step, String set) {
        ObjectId id = step.id();
        boolean deletes = step.action() == ManifestAction.DELETE;
        Map<String, String> target = new HashMap<>(Map.of("set", set, "namespace", id.ns(),
                id.section() == Section.GRANTS ? "holder" : id.section().hasName() ? id.section().noun : "name",
                id.name()));
        target.values().removeIf(String::isEmpty);
        AuditContext.during(
                new AuditContext.Act(caller, deletes ? id.section().deleteAction : id.section().putAction, target,
                        AuditContext.current().map(AuditContext.Act::requestId).orElse(null))
                        .prioritize(id.section().priority()),
                returning(step.write()));
        AuditContext.note(id.toString(), "", step.action().name().toLowerCase(Locale.ROOT));
        if (deletes) {
            unaudited(() -> ownership.release(id));
        } else if (step.claim()) {
            unaudited(() -> ownership.claim(id, set));
        }
    }

    private static void unaudited(Runnable write) {
        AuditContext.outside(returning(write));
    }

    private static Supplier<Boolean> returning(Runnable write) {
        return () -> {
            write.run();
            return true;
        };
    }

    private CurrentState current(Caller caller) {
        return CurrentState.read(caller, Outcome.await(store.linearizableView()), mappers, namespaces);
    }

    private <T> T inTurn(Supplier<T> work) {
        try {
            if (turn.tryAcquire(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                try {
                    return work.get();
                } finally {
                    turn.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(
                ProblemReport.of(ProblemKind.OVERLOADED, "This member is busy with other manifests. Try again")
                        .withRetryAfter(MAX_WAIT));
    }
}
