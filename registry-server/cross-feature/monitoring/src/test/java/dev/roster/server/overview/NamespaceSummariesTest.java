package dev.roster.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.NoPeers;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.Emergencies;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSet.About;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSetReviews;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.coordination.ClaimDirectory;
import dev.roster.server.coordination.ClaimId;
import dev.roster.server.coordination.ClaimTarget;
import dev.roster.server.coordination.ClaimTarget.ClaimKind;
import dev.roster.server.coordination.ClaimTerms;
import dev.roster.server.coordination.ClaimWaiters;
import dev.roster.server.coordination.Claims;
import dev.roster.server.coordination.ObjectName;
import dev.roster.server.coordination.Sessions;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.security.TokenExpiries;
import dev.roster.server.security.TokenUses;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NamespaceSummariesTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final NamespaceName SPACE = NamespaceName.DEFAULT;

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, meters);
    private final DeliveryReports reports = new DeliveryReports(local.store, "member-1", local.clock, meters);
    private final ChangeSets sets = new ChangeSets(local.store, local.clock);
    private final Sessions sessions = new Sessions(local.store, local.clock, new Random(1));
    private final Claims claims = new Claims(local.store, sessions,
            new ClaimWaiters(local.store, Reauthorization.open(), System::nanoTime, meters), local.clock, meters);
    private final RequestHistory requests = new RequestHistory(new NoPeers(), _ -> true, local.clock);
    private final NamespaceSummaries situations = new NamespaceSummaries(local.store,
            new HealthSurvey(local.store, new MissingServices(local.clock), new LostConnections(local.clock),
                    new InstanceHistory(local.store, local.clock)),
            new ItemAdoptions(local.store, reports), sets,
            new GrayReleases(local.store, releases, new ChangeSetPublisher(local.store, releases, local.clock), reports,
                    local.clock),
            new ClaimDirectory(local.store), new Emergencies(local.store, local.clock),
            new HostMaintenances(local.store, local.clock), requests,
            new Causes(local.store, requests, reports, new InstanceHistory(local.store, local.clock),
                    new LostConnections(local.clock), local.clock),
            new TokenExpiries(local.store, new TokenUses(local.store, local.clock), local.clock), local.clock);

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void namesLocksThatAreHeldForLongWhileOthersWait() {
        claim("report", "holder", "waiter");
        claim("alone", "holder");
        local.pass(Duration.ofMinutes(16));
        claim("young", "holder", "waiter");

        NamespaceSummary all = situations.of(EDITOR, SPACE);

        assertThat(all.locks()).extracting(lock -> lock.target().name().value()).containsExactly("report");
        assertThat(all.of(EDITOR.name()).locks()).hasSize(1);
        assertThat(all.of("orders-team").locks()).isEmpty();
        assertThat(situations.of(Callers.reading(AccessScope.Kind.KEYS, "young"), SPACE).locks()).isEmpty();
    }

    @Test
    void namesChangeSetsThatHaveMissedTheirTime() {
        ChangeSetReviews reviews = new ChangeSetReviews(local.store, local.clock);
        ChangeSetKey key = sets.create(EDITOR, SPACE, new About("Limits", null)).key();
        sets.saveDraft(EDITOR, key, 1, new ItemChange.Publish(new ItemKey(SPACE, new ItemName("limits")),
                new Publication(DocumentFormat.YAML, "a: 1", null), new Expectation.Absent()));
        reviews.request(EDITOR, key, 2, local.clock.instant().plusSeconds(1));
        local.pass(Duration.ofMinutes(1));
        reviews.approve(Callers.of(Role.ADMIN), key, 3, null);

        NamespaceSummary all = situations.of(EDITOR, SPACE);

        assertThat(all.failedChangeSets()).extracting(ChangeSet::key).containsExactly(key);
        assertThat(all.waitingChangeSets()).isEmpty();
        assertThat(all.owners().most()).containsExactly(new ServiceHealth.Distribution.Part(EDITOR.name(), 1));
    }

    @Test
    void listsNamespacesThatHaveOnlyALockOrAChangeSet() {
        claim("report", "holder", "waiter");
        local.pass(Duration.ofMinutes(16));
        NamespaceName fresh = new NamespaceName("fresh");
        sets.create(EDITOR, fresh, new About("First items", null));

        List<NamespaceHealth> all = situations.ofAll(EDITOR, List.of(), "");

        assertThat(all).extracting(NamespaceHealth::name).containsExactly(SPACE, fresh);
        assertThat(all.getFirst().summary().locks()).hasSize(1);
        assertThat(situations.ofAll(Callers.reading(AccessScope.Kind.KEYS, "other"), List.of(fresh), ""))
                .singleElement().satisfies(only -> assertThat(only.summary().locks()).isEmpty());
    }

    private void claim(String lock, String... ids) {
        for (String id : ids) {
            claims.claim(EDITOR, new ClaimTarget(ClaimKind.LOCK, SPACE, new ObjectName(lock)), new ClaimId(id),
                    ClaimTerms.exclusive(sessions.open(EDITOR, SPACE, Duration.ofHours(1), id).id(), true, ""),
                    Duration.ZERO);
        }
    }
}
