package dev.roster.api.overview;

import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.GitFailure;
import dev.roster.api.coordination.ClaimSummary;
import dev.roster.api.registry.ServiceConcern;
import dev.roster.api.rollout.ChangeRegression;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that needs attention. One of concern, item, change set, lock, regression, failure, rollback, token, store and Git failure is
 * set; a failure may also have a regression or a rollback.
 *
 * @param namespace its namespace
 * @param name the name of the service, item, lock, store or application, or the title of the change set; "Git" for a Git failure
 * @param concern why a service needs attention
 * @param item an item that a client could not apply; if none has failed, a client needs a restart or overrides a change
 * @param changeSet a change set that was not published at its scheduled time
 * @param lock a lock that has been held for long while others wait
 * @param originalName the service's name in another protocol, null unless it differs
 * @param regression a publication after which requests began to fail
 * @param failure a service whose requests fail
 * @param rollback a rollout that the analysis has rolled back, or a running one whose selected instances are all gone
 * @param token a token that is in use and about to expire
 * @param store a secret store that fails
 * @param gitFailure why the namespace is not in sync with its Git branch
 */
public record Finding(String namespace, String name, @Nullable ServiceConcern concern, @Nullable AdoptionSummary item,
        @Nullable ChangeSet changeSet, @Nullable ClaimSummary lock, @Nullable String originalName,
        @Nullable ChangeRegression regression, @Nullable RequestFailure failure, @Nullable RolloutEvent rollback,
        @Nullable ExpiringToken token, @Nullable FailingStore store, @Nullable GitFailure gitFailure) {

    /** Returns the finding about a service. */
    public static Finding of(String namespace, String service, @Nullable ServiceConcern concern) {
        return new Finding(namespace, service, concern, null, null, null, null, null, null, null, null, null, null);
    }

    /** Returns a copy with the original name of its service. */
    public Finding withOriginalName(@Nullable String original) {
        return new Finding(namespace, name, concern, item, changeSet, lock, original, regression, failure, rollback,
                token, store, gitFailure);
    }

    /** Returns the finding about an item. */
    public static Finding of(String namespace, AdoptionSummary item) {
        return new Finding(namespace, item.name(), null, item, null, null, null, null, null, null, null, null, null);
    }

    /** Returns the finding about a change set. */
    public static Finding of(String namespace, ChangeSet set) {
        return new Finding(namespace, set.title(), null, null, set, null, null, null, null, null, null, null, null);
    }

    /** Returns the finding about a publication. */
    public static Finding of(String namespace, ChangeRegression regression) {
        return new Finding(namespace, regression.item(), null, null, null, null, null, regression, null, null, null,
                null, null);
    }

    /** Returns the finding about failing requests, with the regression and the rollback that are about the same outage. */
    public static Finding of(String namespace, RequestFailure failure, List<ChangeRegression> regressions,
            @Nullable RolloutEvent rollback) {
        return new Finding(namespace, failure.service(), null, null, null, null, null, regressions.stream()
                .filter(failure::includes).findFirst().orElse(null), failure, rollback, null, null, null);
    }

    /** Returns the finding about a rollout. */
    public static Finding of(String namespace, RolloutEvent rollback) {
        return new Finding(namespace, rollback.name(), null, null, null, null, null, null, null, rollback, null, null,
                null);
    }

    /** Returns the finding about an application's token. */
    public static Finding of(String namespace, ExpiringToken token) {
        return new Finding(namespace, token.application(), null, null, null, null, null, null, null, null, token, null,
                null);
    }

    /** Returns the finding about a secret store. */
    public static Finding of(String namespace, FailingStore store) {
        return new Finding(namespace, store.name(), null, null, null, null, null, null, null, null, null, store, null);
    }

    /** Returns the finding about a namespace's Git source. */
    public static Finding of(String namespace, GitFailure git) {
        return new Finding(namespace, "Git", null, null, null, null, null, null, null, null, null, null, git);
    }

    /** Returns the finding about a lock. */
    public static Finding of(ClaimSummary lock) {
        return new Finding(lock.namespace(), lock.name(), null, null, null, lock, null, null, null, null, null, null,
                null);
    }
}
