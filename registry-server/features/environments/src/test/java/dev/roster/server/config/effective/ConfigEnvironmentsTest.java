package dev.roster.server.config.effective;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.effective.ConfigEnvironments.Basis;
import dev.roster.server.config.effective.ConfigEnvironments.Reading;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Vaults;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigEnvironmentsTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final Caller READER = Callers.of(Role.READER);
    private static final Caller TRUSTED = new Caller("orders", Role.READER, Caller.Means.TOKEN, "127.0.0.1", null,
            SecretsRight.EVERYWHERE);
    private static final NamespaceName STAGING = new NamespaceName("staging");

    private final LocalStore local = new LocalStore();
    private final SecretVault vault = Vaults.open(local);
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry(),
            vault);
    private final ConfigEnvironments environments = new ConfigEnvironments(local.store,
            new ConfigSecrets(vault), new Labels(NamespaceName.DEFAULT, Map.of("release/1.2", STAGING)),
            text -> Optional.ofNullable(Map.of("c0ffee", "opened").get(text)));

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void letsASharedProfileBeatTheApplicationAndTheLastProfileTheFirst() {
        Stream.of("application", "application-dev", "application-eu", "orders", "orders-dev", "stock")
                .forEach(name -> put(name, "a: 1"));

        assertThat(names("dev,eu")).containsExactly("roster:application-eu.yml", "roster:orders-dev.yml",
                "roster:application-dev.yml",
                "roster:orders.yml", "roster:application.yml");
    }

    @Test
    void followsGroupsAndConditionsOnceTheClientHasAProfile() {
        put("orders", """
                spring.profiles: {include: db, group.prod: eu}
                ---
                spring.config.activate.on-profile: prod & eu
                ---
                spring.config.activate.on-profile: dev
                """);
        put("orders-eu", "a: 1");
        put("orders-db", "a: 2");

        assertThat(names("prod")).containsExactlyInAnyOrder("roster:orders-eu.yml", "roster:orders-db.yml",
                "roster:orders.yml (document #1)",
                "roster:orders.yml (document #0)");
        assertThat(names("default")).containsExactly("roster:orders.yml (document #0)");
    }

    @Test
    void importsItemsOnceAndNothingOfTheServer(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("own.yml"), "own: 1");
        put("orders",
                "spring.config.import: shared/db.yml,classpath:roster.yaml,../up.yml," + file + "," + file.toUri());
        put("shared.db", "spring.config.import: ../orders.yml");

        assertThat(names("dev")).containsExactly("roster:shared/db.yml", "roster:orders.yml");
    }

    @Test
    void namesWhatKeepsBootFromStarting() {
        put("orders", "spring.profiles.include: 'no profile!'");

        assertThatThrownBy(() -> names("dev")).isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("no profile!");
    }

    @Test
    void givesTheStableVersionWhileAGrayReleaseRuns() {
        put("orders", "a: 1");
        new GrayReleases(local.store, releases, new ChangeSetPublisher(local.store, releases, local.clock),
                new DeliveryReports(local.store, "a", local.clock, new SimpleMeterRegistry()), local.clock)
                .start(EDITOR, item("orders"), 1L, new Publication(DocumentFormat.YAML, "a: 2", null),
                        new GrayPlan(List.of(
                                new GrayStep(Set.of(), List.of("127.0.0.0/8"), Map.of(), null, Duration.ofMinutes(1))),
                                true, 0, 0, 0));

        assertThat(strongest(open(READER, "dev"))).isEqualTo(Map.of("a", 1));
    }

    @ParameterizedTest
    @CsvSource({"{secret}opened,password,opened", "{cipher}c0ffee,password,opened",
            "{cipher}bad,invalid.password,<n/a>"})
    void opensSecretsForThoseWhoMayAndRefusesOthersWhoNeedThem(String written, String name, String value) {
        put("orders", "a: 1\n---\nspring.config.activate.on-profile: prod\npassword: '" + written + "'");
        Reading reading = open(TRUSTED, "prod");

        assertThat(strongest(reading)).containsEntry(name, value);
        assertThat(reading.basis().holdsFor(TRUSTED)).isTrue();
        assertThat(reading.basis().holdsFor(READER)).isFalse();
        assertThatThrownBy(() -> names("prod")).isInstanceOf(ForbiddenException.class);
        assertThat(names("dev")).hasSize(1);
    }

    @Test
    void refusesRatherThanLeavesOutWhatTheCallerMayNotRead() {
        Caller team = Callers.reading(AccessScope.Kind.ITEMS, "orders");
        put("orders", "a: 1");
        assertThat(basis().holdsFor(team)).isTrue();

        put("application", "b: 1");

        assertThat(basis().holdsFor(team)).isFalse();
        assertThatThrownBy(() -> open(team, "dev").environment()).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> open(team, "dev").findResource("application.yml"))
                .isInstanceOf(ForbiddenException.class);
    }

    @Test
    void changesVersionStateAndBasisWithTheApplicationsOwnItemsAlone() {
        put("orders", "a: 1");
        ConfigEnvironment first = open(READER, "dev").environment();
        Basis before = basis();

        put("stock", "a: 1");
        assertThat(before.holdsFor(READER)).isTrue();
        assertThat(open(READER, "dev").environment()).isEqualTo(first);

        put("orders-dev", "a: 2");
        ConfigEnvironment second = open(READER, "dev").environment();
        assertThat(before.holdsFor(READER)).isFalse();
        assertThat(second.state()).isNotEqualTo(first.state());

        Basis after = basis();
        releases.delete(EDITOR, item("orders-dev"), 1L);
        assertThat(after.holdsFor(READER)).isFalse();
        assertThat(Long.parseLong(open(READER, "dev").environment().version()))
                .isGreaterThan(Long.parseLong(second.version()));
    }

    @Test
    void knowsOnlyTheLabelsThatWereSetAndLetsTheLastWin() {
        put("orders", "a: 1");
        releases.publish(EDITOR, new ItemKey(STAGING, new ItemName("orders")),
                new Publication(DocumentFormat.JSON, "{\"a\": 2}", null), new Expectation.Absent());

        assertThat(labelled("master", "release/1.2")).contains(Map.of("a", 2));
        assertThat(labelled("release/1.2", "main")).contains(Map.of("a", 1));
        assertThat(labelled("staging")).isEmpty();
    }

    @Test
    void fillsSearchPathsInTheirOrder() {
        EnvironmentQuery query = new EnvironmentQuery(List.of("orders"), List.of("dev", "eu"), List.of(""));

        assertThat(SearchFolders.of(List.of("team-*", "/{label}/{application}/{profile}/"),
                () -> List.of("a.yml", "team-a/a.yml", "team-a/old/a.yml", "team-b/a.yml"), query, "main"))
                .containsExactly("", "team-a/", "team-b/", "main/orders/dev/", "main/orders/eu/");
    }

    private Optional<Map<String, Object>> labelled(String... labels) {
        return environments.open(READER, new EnvironmentQuery(List.of("orders"), List.of("dev"), List.of(labels)))
                .map(ConfigEnvironmentsTest::strongest);
    }

    private Basis basis() {
        Reading reading = open(READER, "dev");
        reading.environment();
        return reading.basis();
    }

    private List<String> names(String profiles) {
        return open(READER, profiles).environment().sources().stream().map(ConfigEnvironment.Source::name).toList();
    }

    private static Map<String, Object> strongest(Reading reading) {
        return reading.environment().sources().getFirst().values().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().value()));
    }

    private Reading open(Caller caller, String profiles) {
        return environments
                .open(caller, new EnvironmentQuery(List.of("orders"), List.of(profiles.split(",")), List.of("")))
                .orElseThrow();
    }

    private void put(String name, String yaml) {
        releases.publish(EDITOR, item(name), new Publication(DocumentFormat.YAML, yaml, null),
                new Expectation.Absent());
    }

    private static ItemKey item(String name) {
        return new ItemKey(NamespaceName.DEFAULT, new ItemName(name));
    }
}
