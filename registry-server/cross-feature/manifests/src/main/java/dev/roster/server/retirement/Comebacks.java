package dev.roster.server.retirement;

import dev.roster.api.deletion.UndeletedApplication;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.problem.ReportedException;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.StoredService;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.ApplicationAccess;
import dev.roster.server.security.ApplicationAccess.Held;
import dev.roster.server.security.Applications;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Grants.Granted;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings retired applications back, without their tokens. Each part is an ordinary change by the caller, so it gives no
 * grant that the caller could not give. Thread-safe; blocks on the store.
 */
public final class Comebacks {
    private final Store store;
    private final Applications applications;
    private final Grants grants;
    private final ServiceDefinitions definitions;
    private final RetiredItems items;
    private final InstantSource clock;

    public Comebacks(Store store, Applications applications, Grants grants, ServiceDefinitions definitions,
            ConfigReleases releases, ChangeSets changeSets, InstantSource clock) {
        this.store = store;
        this.applications = applications;
        this.grants = grants;
        this.definitions = definitions;
        this.items = new RetiredItems(store, releases, changeSets);
        this.clock = clock;
    }

    /**
     * Brings an application back.
     *
     * @param only null for every environment that the caller administers
     */
    public UndeletedApplication undelete(Caller caller, String application, @Nullable NamespaceName only) {
        if (only != null) {
            caller.require(Role.ADMIN, AccessScope.of(only));
        }
        ReadView view = Outcome.await(store.linearizableView());
        List<RetiredRecord> all = RetiredRecord.all(view)
                .filter(record -> record.name().name().equals(application)
                        && record.restorableUntil().isAfter(clock.instant())
                        && (only == null || only.equals(record.name().namespace()))
                        && caller.may(Role.ADMIN, AccessScope.of(record.name().namespace())))
                .toList();
        if (all.isEmpty()) {
            throw new ProblemException(ProblemReport.of(ProblemKind.HOLDER_NOT_FOUND,
                    "No retired application of this name can be brought back"
                            + (only == null ? "" : " in " + only)));
        }
        // Accounts come first, since a grant needs its holder.
        for (RetiredRecord record : all) {
            RetiredRecord.Account account = record.account();
            if (account != null && new ApplicationAccess(store.view(), record.name()).account().isEmpty()) {
                applications.put(caller, record.name(), account.profiles(), account.pipeline());
            }
        }
        List<String> remaining = new ArrayList<>();
        for (RetiredRecord record : all) {
            Revision retired = view.find(RetiredRecord.key(record.name())).orElseThrow().created();
            for (Held held : record.grants()) {
                // The view is from before this call has brought accounts back.
                if (held.hasNewHolder(view, retired)) {
                    remaining.add(ApplicationParts.describe(held) + ": that name now belongs to another holder");
                } else {
                    grant(caller, held).ifPresent(remaining::add);
                }
            }
            define(caller, record);
            remaining.addAll(items.undelete(caller, record));
            Outcome.await(store.commit(Txn.of(new DeleteKeys(RetiredRecord.key(record.name())).withoutPrevious())));
        }
        return new UndeletedApplication(all.stream().map(record -> record.name().namespace().value()).toList(),
                remaining);
    }

    /** Returns why a grant is not back, if it is not. */
    private Optional<String> grant(Caller caller, Held held) {
        try {
            Optional<Granted> present = grants.get(caller, held.namespace(), held.holder());
            List<Grant> before = present.map(Granted::grants).orElse(List.of());
            if (!before.contains(held.grant())) {
                grants.put(caller, held.namespace(), held.holder(),
                        Stream.concat(before.stream(), Stream.of(held.grant())).toList(),
                        present.map(Granted::revision).orElse(0L));
            }
            return Optional.empty();
        } catch (ReportedException | InvalidArgumentException e) {
            return Optional.of(ApplicationParts.describe(held) + ": " + e.getMessage());
        }
    }

    private void define(Caller caller, RetiredRecord record) {
        if (record.definition().size() == 0) {
            return;
        }
        ServiceKey service = ServiceKey.of(record.name().namespace().value(), record.name().name());
        if (new RegistryView(store.view()).findDefinition(service).isEmpty()) {
            definitions.define(caller, service, new StoredService(service).read(record.definition()));
        }
    }
}
