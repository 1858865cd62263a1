package dev.roster.server.registry.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.HostMaintenances;
import dev.roster.server.registry.InstanceAction;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.KnownServices;
import dev.roster.server.registry.OperatorActions;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.health.HealthIssue.Need;
import dev.roster.server.registry.health.HealthSurvey.Listing;
import dev.roster.server.registry.health.ServiceHealth.Distribution;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthSurveyTest {
    private static final Caller READER = Callers.of(Role.READER);
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final NamespaceName NAMESPACE = NamespaceName.DEFAULT;
    private static final CheckId READINESS = new CheckId("readiness");

    private final LocalStore local = new LocalStore();
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final ServiceDefinitions definitions = new ServiceDefinitions(local.store, local.clock);
    private final InstanceHealth health = new InstanceHealth(local.store, local.clock, new Random(2));
    private final OperatorActions actions = new OperatorActions(local.store, local.clock);
    private final HealthSurvey survey = new HealthSurvey(local.store, new MissingServices(local.clock),
            new LostConnections(local.clock), new InstanceHistory(local.store, local.clock));

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void hasNothingToSayOfWhatIsWell() {
        register("orders", "a", InstanceStatus.UP, "1.0");
        register("orders", "b", InstanceStatus.STARTING, "1.1");

        Listing all = list(new HealthQuery("", null, null, false));

        assertThat(all.services()).singleElement().satisfies(service -> {
            assertThat(service.concern()).as("others carry the traffic while one starts").isNull();
            assertThat(service.need()).isEqualTo(Need.WELL);
            assertThat(service.healthy()).isEqualTo(1);
            assertThat(service.instances()).isEqualTo(2);
            assertThat(service.versions())
                    .isEqualTo(new Distribution(2,
                            List.of(new Distribution.Part("1.0", 1), new Distribution.Part("1.1", 1))));
            assertThat(service.changedAt()).isEqualTo(local.clock.instant());
        });
        assertThat(list(new HealthQuery("", Need.ATTENTION, null, false)).services()).isEmpty();
        assertThat(survey.byName(new NamespaceName("empty"))).isEmpty();
    }

    @Test
    void tellsWhatThoseThatFailHaveInCommon() {
        for (int i = 0; i < 9; i++) {
            register("orders", "a" + i, InstanceStatus.UP, "4.12.2");
        }
        var since = local.clock.instant();
        for (int i = 0; i < 3; i++) {
            register("orders", "b" + i, InstanceStatus.UP, "4.13.0");
            health.report(EDITOR, key("orders", "b" + i), READINESS, CheckStatus.CRITICAL,
                    i == 0 ? "no answer" : "503");
            local.pass(Duration.ofSeconds(1));
        }

        HealthIssue concern = concern("orders");

        assertThat(concern).isEqualTo(new HealthIssue(HealthIssue.Kind.DOWN, 3, 12, "readiness", "503", null, since,
                List.of(new SharedTrait(SharedTrait.Kind.VERSION, "4.13.0"))));
        assertThat(concern.text()).isEqualTo(
                "3 of 12 instances are down: check readiness says 503; no other has version 4.13.0");

        register("orders", "c", InstanceStatus.UP, "4.13.0");
        assertThat(concern("orders").shared()).as("it holds of one that is well, too").isEmpty();
    }

    @Test
    void saysTheWorstOfAService() {
        register("orders", "a", InstanceStatus.UP, null);
        register("orders", "b", InstanceStatus.UP, null);
        register("orders", "c", InstanceStatus.UP, null);
        override("a", null, 0.5, "ticket 1");
        assertThat(concern("orders").kind()).isEqualTo(HealthIssue.Kind.OVERRIDDEN);
        assertThat(concern("orders").detail()).isEqualTo("ticket 1");

        override("b", InstanceStatus.OUT_OF_SERVICE, null, "ticket 2");
        assertThat(concern("orders").kind()).isEqualTo(HealthIssue.Kind.OUT_OF_SERVICE);
        assertThat(concern("orders").kind().need()).isEqualTo(Need.ON_PURPOSE);
        assertThat(concern("orders").by()).isEqualTo(EDITOR.name());

        health.report(EDITOR, key("orders", "a"), READINESS, CheckStatus.WARNING, "slow");
        assertThat(concern("orders")).extracting(HealthIssue::kind, HealthIssue::detail)
                .as("its weight is not the reason").containsExactly(HealthIssue.Kind.WARNING, "slow");

        health.report(EDITOR, key("orders", "a"), READINESS, CheckStatus.CRITICAL, "gone");
        assertThat(concern("orders").kind()).isEqualTo(HealthIssue.Kind.DOWN);

        define("orders", 0.6, "team");
        assertThat(concern("orders").kind()).isEqualTo(HealthIssue.Kind.PROTECTED);

        health.report(EDITOR, key("orders", "c"), READINESS, CheckStatus.CRITICAL, "gone");
        assertThat(concern("orders").kind()).isEqualTo(HealthIssue.Kind.NONE_UP);
    }

    @Test
    void takesADecisionForNoFault() {
        register("orders", "a", InstanceStatus.UP, null);
        new HostMaintenances(local.store, local.clock).begin(EDITOR, NAMESPACE, "10.0.0.1", "new disk");

        assertThat(concern("orders")).extracting(HealthIssue::kind, HealthIssue::instances, HealthIssue::detail)
                .containsExactly(HealthIssue.Kind.MAINTENANCE, 1, "new disk");
        assertThat(list(new HealthQuery("", Need.ATTENTION, null, false)).total()).isZero();
    }

    @Test
    void missesInstancesOfWhatIsDefined() {
        define("mail", 0, "platform");
        register("new", "a", InstanceStatus.STARTING, null);

        assertThat(concern("mail").kind()).isEqualTo(HealthIssue.Kind.NO_INSTANCE);
        assertThat(concern("new").text()).isEqualTo("none takes traffic yet: 1 of 1 instance is starting");
    }

    @Test
    void findsAndCountsAndOrders() {
        define("shop-api", 0, "shop-team");
        define("shop-jobs", 0, "shop-team");
        define("mail", 0, "platform");
        register("shop-api", "a", InstanceStatus.UP, "1.0-RC1");
        register("shop-jobs", "a", InstanceStatus.DOWN, "2.0");
        register("archive", "a", InstanceStatus.UP, "3.0");

        assertThat(names(list(new HealthQuery("", null, null, false))))
                .containsExactly("shop-jobs", "mail", "archive", "shop-api");
        assertThat(names(list(new HealthQuery("", null, null, true))))
                .containsExactly("archive", "mail", "shop-api", "shop-jobs");
        assertThat(names(list(new HealthQuery(" rc1 ", null, null, false)))).containsExactly("shop-api");
        assertThat(names(list(new HealthQuery("TEAM", null, null, false)))).containsExactly("shop-jobs",
                "shop-api");

        Listing shop = list(new HealthQuery("", Need.ATTENTION, "shop-team", false));
        assertThat(names(shop)).containsExactly("shop-jobs");
        assertThat(shop.needs()).as("of this owner").isEqualTo(Map.of(Need.ATTENTION, 1, Need.WELL, 1));
        assertThat(shop.owners()).as("of those that need attention").isEqualTo(
                new Distribution(2,
                        List.of(new Distribution.Part("platform", 1), new Distribution.Part("shop-team", 1))));

        assertThat(list(new HealthQuery("shpo-api", null, null, false)).similar()).containsExactly("shop-api");
        assertThat(list(new HealthQuery("zzzzzz", null, null, false)).similar()).isEmpty();
        assertThatThrownBy(() -> new HealthQuery("x".repeat(201), null, null, false))
                .isInstanceOf(InvalidArgumentException.class).hasMessageContaining("200 characters");
    }

    @Test
    void goesOnBehindTheSamePlaceWhileServicesComeAndGo() {
        for (int i = 0; i < 25; i++) {
            register("s" + (10 + i), "a", i % 3 == 0 ? InstanceStatus.DOWN : InstanceStatus.UP, null);
        }
        HealthQuery question = new HealthQuery("", null, null, false);
        List<String> seen = new ArrayList<>();
        Listing page = survey.list(READER, NAMESPACE, question, 10, null);
        seen.addAll(names(page));
        assertThat(page.more()).isTrue();
        catalog.deregister(EDITOR, key("s10", "a"));
        new KnownServices(local.store, new SimpleMeterRegistry()).retire(EDITOR, key("s10", "a").service());
        while (page.more()) {
            page = survey.list(READER, NAMESPACE, question, 10, question.position(page.services().getLast()));
            seen.addAll(names(page));
        }

        assertThat(seen).hasSize(25).doesNotHaveDuplicates();
        assertThat(page.before() + page.services().size()).isEqualTo(page.total()).isEqualTo(24);
    }

    @Test
    void judgesAfterEachChangeAsIfItHadReadEverything() {
        for (int i = 100; i < 350; i++) {
            register("s" + i, "a", InstanceStatus.UP, null);
        }
        assertThat(survey.byName(NAMESPACE)).hasSize(250);

        for (String service : List.of("s200", "s199", "s199-new", "a-first", "z-last", "s100", "s349")) {
            register(service, "a", InstanceStatus.DOWN, null);
            assertThat(survey.byName(NAMESPACE))
                    .isEqualTo(new HealthSurvey(local.store, new MissingServices(local.clock),
                            new LostConnections(local.clock), new InstanceHistory(local.store, local.clock))
                            .byName(NAMESPACE));
            catalog.deregister(EDITOR, key(service, "a"));
            assertThat(survey.byName(NAMESPACE))
                    .isEqualTo(new HealthSurvey(local.store, new MissingServices(local.clock),
                            new LostConnections(local.clock), new InstanceHistory(local.store, local.clock))
                            .byName(NAMESPACE));
        }
    }

    private Listing list(HealthQuery question) {
        return survey.list(READER, NAMESPACE, question, 100, null);
    }

    private static List<String> names(Listing listing) {
        return listing.services().stream().map(service -> service.key().name().value()).toList();
    }

    private HealthIssue concern(String service) {
        return list(new HealthQuery("", null, null, false)).services().stream()
                .filter(one -> one.key().name().value().equals(service)).findFirst().orElseThrow().concern();
    }

    private void register(String service, String id, InstanceStatus status, @Nullable String version) {
        catalog.register(EDITOR, key(service, id),
                new Registration(new Endpoint("10.0.0.1", 1, false, Map.of()), null, status,
                        new Traits(null, null, version, Set.of(), 1, Map.of()),
                        List.of(new Check(READINESS, new CheckMethod.Report(Duration.ofDays(1)), CheckStatus.PASSING,
                                null))));
    }

    private void define(String service, double threshold, String owner) {
        definitions.define(EDITOR, new ServiceKey(NAMESPACE, new ServiceName(service)),
                new ServiceDefinition(threshold, owner, true, Map.of(), Map.of()));
    }

    private void override(String id, @Nullable InstanceStatus status, @Nullable Double weight, String reason) {
        actions.apply(EDITOR, key("orders", id), new InstanceAction.Overrule(
                new OperatorOverride(status, weight, Map.of(), reason, EDITOR.name(), local.clock.instant())));
    }

    private static InstanceKey key(String service, String id) {
        return new InstanceKey(new ServiceKey(NAMESPACE, new ServiceName(service)), new InstanceId(id));
    }
}
