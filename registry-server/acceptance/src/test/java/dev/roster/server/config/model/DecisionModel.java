package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.routing.KnownVersions;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.backup.KeyKinds;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.HistoryPolicies;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Release;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.check.KilledFlags;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.history.Decision;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.canary.Canaries;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What people have stopped, revoked and decided, kept apart from the server. No restore takes any of it back. */
final class DecisionModel {
    static final ServiceKey SERVICE = new ServiceKey(ConfigCenter.STAGE, new ServiceName("orders"));
    static final String FLAGS = "roster.flags.orders";

    private final ConfigCenter center;
    private final Set<NamespaceName> killed = new HashSet<>();
    private final Set<String> endedReleases = new HashSet<>();
    private final Set<String> rejectedVersions = new HashSet<>();
    private final Set<ChangeSetKey> abandoned = new HashSet<>();
    private final Map<Credentials, Boolean> admitted = new HashMap<>();
    private final Map<DecisionHistory, List<String>> decisions = new HashMap<>();

    /** What each number has ever stood for. */
    private final Map<String, Object> numbers = new HashMap<>();
    private NamespaceRules.ReviewRules rules;
    private long revision;

    DecisionModel(ConfigCenter center) {
        this.center = center;
        this.rules = NamespaceRules.read(center.store.view(), ConfigCenter.PROD);
    }

    void require(NamespaceRules.ReviewRules next) {
        rules = next;
    }

    void killed(NamespaceName namespace) {
        killed.add(namespace);
    }

    void ended(GrayRelease release) {
        endedReleases.add(release.item() + " " + release.version());
    }

    void admits(Credentials credentials, boolean admits) {
        admitted.put(credentials, admits);
    }

    void decided(ChangeSetKey set, Decision.Kind kind, Caller user) {
        decided(new DecisionHistory(set.namespace(), DecisionHistory.Type.CHANGE_SET, Long.toString(set.id())), kind,
                user);
        if (kind == Decision.Kind.ABANDONED) {
            abandoned.add(set);
        }
    }

    void decided(String version, Decision.Kind kind, Caller user) {
        decided(Canaries.decisions(SERVICE), kind, user);
        if (kind == Decision.Kind.ROLLED_BACK) {
            rejectedVersions.add(version);
        } else if (kind == Decision.Kind.STARTED || kind == Decision.Kind.PROMOTED) {
            rejectedVersions.remove(version);
        }
    }

    private void decided(DecisionHistory history, Decision.Kind kind, Caller user) {
        decisions.computeIfAbsent(history, _ -> new ArrayList<>()).add(kind + " by " + user.name());
    }

    /** @param mayEnable whether a person or a commit has asked for the text that the step has published */
    void check(boolean mayEnable) {
        for (NamespaceName namespace : ConfigCenter.NAMESPACES) {
            String flags = center.view().findRelease(new ItemKey(namespace, new ItemName(FLAGS))).map(Release::content)
                    .orElse("");
            if (KilledFlags.of(FLAGS).states(flags).getOrDefault("a", false) && killed.remove(namespace)) {
                assertThat(mayEnable).as("someone has asked to enable the flag in %s", namespace).isTrue();
            }
            assertThat(GitOverrides.read(center.store.view(), namespace).of(new ItemName(FLAGS)))
                    .as("overrides in %s", namespace)
                    .noneMatch(flag -> KilledFlags.of(FLAGS).states(flags).getOrDefault(flag, false));
            for (GrayRelease gray : center.grays.active(ADMIN, namespace)) {
                assertThat(endedReleases).doesNotContain(gray.item() + " " + gray.version());
                standsFor("release " + gray.item() + " " + gray.version() + " at " + gray.number(), gray.timeline());
            }
            for (ChangeSet set : center.sets.pending(ADMIN, namespace)) {
                assertThat(abandoned).doesNotContain(set.key());
                standsFor("change set " + set.key(), List.of(set.author(), set.createdAt()));
                standsFor("change set " + set.key() + " at " + set.number(), set.drafts());
            }
            HistoryPolicies.HistoryPolicy policy = new HistoryPolicies(center.store).get(ADMIN, namespace);
            standsFor("policy " + namespace + " at " + policy.number(), policy);
        }
        KnownVersions told = KnownVersions
                .in(new RegistryView(center.store.view()).service(SERVICE).definition().metadata());
        assertThat(rejectedVersions).as("the share of %s", told)
                .noneMatch(version -> told.share() != null && told.share().version().equals(version));
        assertThat(told.rejected()).containsAll(rejectedVersions);
        assertThat(center.local.revision()).isGreaterThanOrEqualTo(revision);
        revision = center.local.revision();
    }

    /** The checks that take longer, for after a restore and at the end. */
    void checkAccessAndHistory() {
        admitted.forEach((credentials, admits) -> assertThat(center.admits(credentials)).as("%s gets in", credentials)
                .isEqualTo(admits));
        assertThat(NamespaceRules.read(center.store.view(), ConfigCenter.PROD)).isEqualTo(rules);
        decisions.forEach((history, made) -> {
            List<Decision> stored = history.read(center.store.view());
            // Jobs publish what was scheduled, and an undo proposes itself.
            Set<String> kinds = made.stream().map(one -> one.split(" ", -1)[0]).collect(Collectors.toSet());
            List<String> ofPeople = stored.stream()
                    .filter(one -> !one.by().equals(Decision.AUTOMATIC) && kinds.contains(one.kind().name())
                            && one.kind() != Decision.Kind.PROPOSED)
                    .map(one -> one.kind() + " by " + one.by()).toList();
            assertThat(ofPeople).as("%s", history)
                    .isEqualTo(stored.size() < DecisionHistory.KEPT
                            ? made
                            : made.subList(made.size() - ofPeople.size(), made.size()));
        });
        center.store.view().scan(KeyRange.ALL, stored -> {
            assertThat(stored.key().equals(Key.of("audit")) || KeyKinds.of(stored.key()).isPresent())
                    .as("%s is declared", stored.key()).isTrue();
            return true;
        });
    }

    private void standsFor(String number, Object meaning) {
        assertThat(numbers.computeIfAbsent(number, _ -> meaning)).as(number).isEqualTo(meaning);
    }
}
