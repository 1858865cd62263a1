package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.PastSecrets;
import dev.roster.server.config.changeset.SealedDrafts;
import dev.roster.server.config.effective.ConfigEnvironment;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.config.effective.ConfigEnvironments.Reading;
import dev.roster.server.config.effective.EnvironmentQuery;
import dev.roster.server.config.effective.Labels;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.fixture.Callers;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What clients of Spring Cloud Config read of namespaces that follow branches. */
class GitLabelsTest extends GitFixture {

    private final ConfigEnvironments environments = new ConfigEnvironments(local.store, new ConfigSecrets(vault),
            new Labels(HERE, Map.of(), new RevisionCache(local.store, member.access, local.clock)), null);

    @Test
    void findsBranchesOfTheSameRepositoryAndFolderAndTheirCurrentCommits() {
        String main = follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));
        String release = host.commit("release/1.2", Map.of("orders.yml", "a: 2"));
        host.commit("develop", Map.of("other/orders.yml", "a: 3"));
        followIn("staging", "release/1.2", "");
        followIn("develop", "develop", "other");

        assertThat(Stream.of("", "main", main, "release/1.2", release.substring(0, 7))
                .map(label -> open(label).orElseThrow().environment().version()))
                .containsExactly(main, main, main, release, release);
        assertThat(List.of("master", "develop", "staging")).allMatch(label -> open(label).isEmpty());
    }

    @Test
    void hasANewVersionWithEachCommitAndANewStateWithItsOwnFilesAlone() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));
        Reading first = open("").orElseThrow();
        ConfigEnvironment before = first.environment();

        assertThat(push(Map.of("stock.yml", "a: 1"))).isNull();
        assertThat(first.basis().holdsFor(ADMIN)).isFalse();
        assertThat(open("").orElseThrow().environment())
                .isEqualTo(new ConfigEnvironment(host.head(), before.state(), before.sources()));

        assertThat(push(Map.of("orders/application-dev.yml", "a: 2"))).isNull();
        assertThat(open("").orElseThrow().environment().state()).isNotEqualTo(before.state());
    }

    @Test
    void refusesAnEmptyNamespaceUntilItsFirstCommit() {
        Reading before = open("").orElseThrow();
        assertThat(before.environment().sources()).isEmpty();

        set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);
        assertThat(before.basis().holdsFor(ADMIN)).isFalse();
        assertThatThrownBy(() -> open("")).isInstanceOf(GitUnavailableException.class)
                .hasMessageContaining("first fetch");
        member.fetch();
        assertThatThrownBy(() -> open("develop")).hasMessageContaining("cannot be fetched");

        push(Map.of("orders.yml", "a: 1"));
        assertThat(open("").orElseThrow().environment().sources()).hasSize(1);
    }

    @Test
    void servesEarlierItemsUntilTheFirstCommit() {
        edit("orders", 0, "a: 1");
        set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);

        assertThat(open("").orElseThrow().environment().sources()).hasSize(1);
    }

    @Test
    void servesTagsAndOlderCommitsOnlyIfTheSourceAllowsThem() throws IOException {
        String first = host.commit(Map.of("orders/application.yml", "a: '{secret}one'", "stock.yml", "a: b: c"));
        String second = host.commit(Map.of("orders/application.yml", "a: two", "stock.yml", "a: 1"));
        host.tag("release/1", first);
        follow(Edits.REFUSE, Map.of("orders/application.yml", "a: three"));
        assertThat(List.of("release/1", second)).allMatch(label -> open(label).isEmpty());

        allowRevisions();

        assertThat(Stream.of("release/1", second, "main").map(this::value)).containsExactly("one", "two", "three");
        Reading tagged = open("release/1").orElseThrow();
        assertThat(tagged.environment().version()).isEqualTo(first);
        assertThat(tagged.served()).isEmpty();
        assertThat(List.of("v9", "no tag", "7".repeat(40))).allMatch(label -> open(label).isEmpty());
        EnvironmentQuery query = new EnvironmentQuery(List.of("orders"), List.of("dev"), List.of("release/1"));
        for (String readable : List.of("stock", "orders")) {
            assertThatThrownBy(
                    () -> environments.open(Callers.reading(Kind.ITEMS, readable), query).orElseThrow().environment())
                    .as("needs the item and its secrets").isInstanceOf(ForbiddenException.class);
        }
        assertThat(push(Map.of("orders/application.yml", "a: four"))).isNull();
    }

    @Test
    void anOlderCommitHidesWhatHasBecomeASecret() {
        String plain = follow(Edits.REFUSE, Map.of("orders.yml", "a: plain-password"));
        allowRevisions();
        assertThat(push(Map.of("orders.yml", "a: '{secret}another-password'"))).isNull();
        new PastSecrets(local.store, vault, new SealedDrafts()).round();

        EnvironmentQuery query = new EnvironmentQuery(List.of("orders"), List.of("dev"), List.of(plain));
        assertThatThrownBy(() -> environments.open(ADMIN, query).orElseThrow().environment())
                .isInstanceOf(ForbiddenException.class);
        assertThat(value(plain)).isEqualTo("plain-password");
    }

    @Test
    void seesAMovedTagAndKeepsItWhileTheRepositoryIsDown() throws IOException {
        host.tag("stable", follow(Edits.REFUSE, Map.of("orders.yml", "a: one")));
        allowRevisions();
        assertThat(value("stable")).isEqualTo("one");

        host.tag("stable", host.commit(Map.of("orders.yml", "a: two")));
        local.pass(PATIENCE);
        assertThat(value("stable")).isEqualTo("two");

        host.requirePassword("git", "changed");
        local.pass(PATIENCE);
        assertThat(value("stable")).isEqualTo("two");
        assertThatThrownBy(() -> open("v2")).hasMessageContaining("fetch failed");
    }

    @Test
    void limitsTheFetchesThatClientsCause() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));
        allowRevisions();
        for (int i = 0; i < RevisionCache.MAX_FETCHES_PER_MINUTE; i++) {
            assertThat(open("no tag " + i)).isEmpty();
        }

        assertThatThrownBy(() -> open("v1")).hasMessageContaining("a minute");
        local.pass(PATIENCE);
        for (int i = 0; i < RevisionCache.MAX_FETCHES_PER_MINUTE; i++) {
            assertThat(open("no tag " + i)).isEmpty();
        }
        assertThat(open(host.commit(Map.of("orders.yml", "a: 2")))).as("repeated wrong labels leave room").isPresent();
    }

    private void allowRevisions() {
        set(new Settings(standing().source().location(), "", List.of(), PATIENCE, Edits.REFUSE, false, true), KEPT);
    }

    private String value(String label) {
        return open(label).orElseThrow().environment().sources().getFirst().values().get("a").value().toString();
    }

    private void followIn(String name, String branch, String folder) {
        NamespaceName namespace = new NamespaceName(name);
        member.sources.set(ADMIN, namespace, 0L,
                new Settings(new GitLocation(host.httpUrl(), branch, folder, List.of()), "", List.of(), PATIENCE,
                        Edits.REFUSE),
                KEPT);
        member.fetcher.fetch(ADMIN, namespace, null);
    }

    private Optional<Reading> open(String label) {
        return environments.open(WITH_SECRETS, new EnvironmentQuery(List.of("orders"), List.of("dev"), List.of(label)));
    }
}
