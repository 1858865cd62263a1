package dev.roster.server.loglevel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.logging.InstanceLogLevels;
import dev.roster.api.logging.LogLevelReportRequest;
import dev.roster.api.logging.LogLevelReportRequest.LevelStateRequest;
import dev.roster.api.logging.LogLevelRequest;
import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.LogLevelSupport;
import dev.roster.api.logging.ServiceLogLevel;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryRules;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.UnhealthyInstances;
import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogLevelsTest {
    private static final Caller EDITOR = Callers.of(Role.EDITOR);
    private static final Caller INSTANCE = Callers.of(Role.APPLICATION);
    private static final NamespaceName SHOP = new NamespaceName("shop");
    private static final InstanceKey A = key("a");

    private final LocalStore local = new LocalStore();
    private final Random random = new Random(1);
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, random);
    private final LogLevels levels = new LogLevels(local.store, local.clock, random);

    @BeforeEach
    void registerOne() {
        register(A, "enabled");
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void isInEffectOnlyOnceTheInstanceConfirms() {
        TemporaryLogLevel level = set("com.shop", 15);
        assertThat(states()).containsExactly("com.shop PENDING");

        long confirmed = report(level, LogLevelState.ACTIVE).revision();
        assertThat(states()).containsExactly("com.shop ACTIVE");
        assertThat(report(level, LogLevelState.ACTIVE).revision()).as("a repetition writes nothing")
                .isEqualTo(confirmed);

        register(A, "disabled");
        assertThat(states()).as("after a restart that opted out").containsExactly("com.shop PENDING");
    }

    @Test
    void theConfirmationOfAPredecessorDoesNotCount() {
        start("2026-01-01T10:00:00Z");
        TemporaryLogLevel level = set("com.shop", 15);
        report(level, LogLevelState.ACTIVE);

        start("2026-01-01T10:05:00Z");
        assertThat(states()).containsExactly("com.shop PENDING");

        report(level, LogLevelState.ACTIVE);
        assertThat(states()).containsExactly("com.shop ACTIVE");
    }

    @Test
    void isEndingUntilTheInstanceConfirmsTheEnd() {
        int leases = local.leases();
        TemporaryLogLevel first = set("root", 15);
        TemporaryLogLevel second = set("ROOT", 5);
        report(first, LogLevelState.ACTIVE);
        assertThat(states()).containsExactly("ROOT ENDING", "ROOT PENDING");
        assertThat(local.leases()).isEqualTo(leases + 1);

        report(first, LogLevelState.ENDED);
        levels.end(EDITOR, A, "Root");
        assertThat(states()).containsExactly("ROOT ENDING");

        report(second, LogLevelState.ENDED);
        assertThat(local.store.view().count(LogLevels.ranges(A).getFirst())).isZero();
        assertThat(local.leases()).isEqualTo(leases);
    }

    @Test
    void keepsABoundedErrorOfALevelThatFailed() {
        TemporaryLogLevel level = set("com.shop", 15);

        InstanceLogLevels failed = levels.report(INSTANCE, A, new LogLevelReportRequest(
                List.of(new LevelStateRequest(level.id(), LogLevelState.FAILED,
                        "no\nway" + "!".repeat(500)))));

        assertThat(failed.levels().getFirst().error()).startsWith("no way!").hasSize(200);
        assertThat(levels.end(EDITOR, A, "com.shop").levels()).isEmpty();
    }

    @Test
    void endsByItself() {
        set("long", 15);
        set("short", 5);

        local.pass(Duration.ofMinutes(5));
        assertThat(levels.list(EDITOR, A).levels()).extracting(TemporaryLogLevel::remaining)
                .containsExactly(Duration.ofMinutes(10));

        local.pass(Duration.ofMinutes(11));
        assertThat(local.store.view().count(LogLevels.ranges(A).getFirst())).isZero();
    }

    @Test
    void aMemberWhoseClockIsBehindGivesNoMoreThanTheDuration() {
        set("com.shop", 15);

        LogLevels behind = new LogLevels(local.store, InstantSource.offset(local.clock, Duration.ofHours(-1)), random);

        assertThat(behind.receive(INSTANCE, A).levels().getFirst().remaining()).isEqualTo(Duration.ofMinutes(15));
    }

    @Test
    void needsAnEditorAndAnAdminWhereReviewIsRequired() {
        assertThatThrownBy(() -> levels.set(INSTANCE, A, request("x", 1))).hasMessageContaining("role editor");
        Caller application = new Caller("shop:orders", Role.ADMIN, Caller.Means.TOKEN, "127.0.0.1", null);
        assertThatThrownBy(() -> levels.set(application, A, request("x", 1)))
                .hasMessageContaining("application's token");

        Caller admin = Callers.of(Role.ADMIN);
        new NamespaceRules(local.store).set(admin, SHOP, 0, new NamespaceRules.ReviewRules(true, 1, false, 0));

        assertThatThrownBy(() -> set("x", 1)).hasMessageContaining("requires review");
        assertThat(levels.set(admin, A, request("x", 1)).reviewRequired()).isTrue();
        levels.end(EDITOR, A, "x");
        assertThat(states()).containsExactly("x ENDING");
    }

    @Test
    void rejectsInstancesThatWouldNotApplyIt() {
        register(A, "disabled");
        assertThatThrownBy(() -> set("x", 1)).hasMessageContaining("opted out");
        register(A, "");
        assertThatThrownBy(() -> set("x", 1)).hasMessageContaining("does not support");
        assertThatThrownBy(() -> levels.set(EDITOR, key("b"), request("x", 1))).hasMessageContaining("not registered");
    }

    @Test
    void worksOnAnUnhealthyInstance() {
        Registration registration = new Registration("127.0.0.1", 80, false, Duration.ofHours(1), null,
                Map.of(LogLevelSupport.METADATA, "enabled"));
        new UnhealthyInstances(local.store, local.clock, random, new RegistryRules(9, false)).report(INSTANCE, key("b"),
                registration, List.of(new FailingIndicator("db", "refused")));

        assertThat(levels.set(EDITOR, key("b"), request("sql", 1)).levels()).hasSize(1);
    }

    @Test
    void boundsTheLevelsOfAnInstance() {
        IntStream.range(0, LogLevels.MAX_LEVELS).forEach(i -> set("logger" + i, 1));
        assertThatThrownBy(() -> set("more", 1)).hasMessageContaining("which is the limit");

        IntStream.range(0, LogLevels.MAX_LEVELS).forEach(_ -> set("logger0", 1));
        assertThatThrownBy(() -> set("logger0", 1)).hasMessageContaining("has not confirmed");
    }

    @Test
    void boundsTheInstancesOfANamespace() {
        for (int i = 0; i < LogLevels.MAX_INSTANCES_PER_NAMESPACE; i++) {
            register(key("i" + i), "enabled");
            levels.set(EDITOR, key("i" + i), request("x", 1));
        }

        assertThatThrownBy(() -> set("x", 1)).hasMessageContaining("Namespace shop has 200 instances");
        assertThat(levels.set(EDITOR, key("i0"), request("y", 1)).levels()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"logger,,DEBUG,PT1M,", "logger,com shop,DEBUG,PT1M,", "logger,com.shop.*,DEBUG,PT1M,",
            "logger,com.shop.,DEBUG,PT1M,", "level,x,LOUD,PT1M,", "level,x,,PT1M,", "duration,x,debug,PT0.9S,",
            "duration,x,debug,PT4H1S,", "duration,x,debug,-PT1M,", "reason,x,debug,PT1M,a\tb"})
    void namesTheInvalidField(String field, String logger, String level, Duration duration, String reason) {
        assertThatThrownBy(() -> levels.set(EDITOR, A, new LogLevelRequest(logger, level, duration, reason)))
                .isInstanceOfSatisfying(InvalidArgumentException.class, e -> assertThat(e.field()).isEqualTo(field));
    }

    @Test
    void aLevelOfTheServiceReachesInstancesThatStartLater() {
        int leases = local.leases();
        TemporaryLogLevel level = setForAll("com.shop", 10);
        local.pass(Duration.ofMinutes(4));

        assertThat(levels.receive(INSTANCE, key("starting")).levels()).extracting(TemporaryLogLevel::remaining)
                .containsExactly(Duration.ofMinutes(6));
        report(level, LogLevelState.ACTIVE);
        assertThat(levels.list(EDITOR, A.service()).levels()).singleElement()
                .satisfies(one -> assertThat(one.confirmed()).isOne());

        local.pass(Duration.ofMinutes(7));
        assertThat(levels.list(EDITOR, A.service()).levels()).isEmpty();
        assertThat(local.leases()).isEqualTo(leases);
    }

    @Test
    void aLevelOfTheServiceIsEndingUntilItsInstancesConfirm() {
        TemporaryLogLevel level = setForAll("com.shop", 10);
        report(level, LogLevelState.ACTIVE);

        assertThat(levels.end(EDITOR, A.service(), "com.shop").levels()).extracting(one -> one.level().state())
                .containsExactly(LogLevelState.ENDING);
        report(level, LogLevelState.ENDED);
        assertThat(levels.list(EDITOR, A.service()).levels()).isEmpty();
    }

    @Test
    void theLaterLevelOfALoggerReplacesTheEarlierOne() {
        TemporaryLogLevel own = set("com.shop", 15);
        TemporaryLogLevel shared = setForAll("com.shop", 10);
        assertThat(states()).containsExactly("com.shop ENDING", "com.shop PENDING");
        report(own, LogLevelState.ENDED);

        TemporaryLogLevel later = set("com.shop", 5);
        report(shared, LogLevelState.ENDED);
        assertThat(levels.receive(INSTANCE, A).levels()).containsExactly(later);
        assertThat(levels.receive(INSTANCE, key("b")).levels()).containsExactly(shared);
    }

    @Test
    void confirmationsLeaveRoomForOtherLevels() {
        TemporaryLogLevel level = setForAll("com.shop", 10);
        for (int i = 0; i <= LogLevels.MAX_INSTANCES_PER_NAMESPACE; i++) {
            register(key("i" + i), "enabled");
            levels.report(INSTANCE, key("i" + i),
                    new LogLevelReportRequest(List.of(new LevelStateRequest(level.id(), LogLevelState.ACTIVE, null))));
        }

        assertThat(set("sql", 1).instance()).isEqualTo("a");
    }

    @Test
    void aLevelOfTheServiceHasTheRulesOfOneForAnInstance() {
        register(A, "disabled");
        assertThatThrownBy(() -> setForAll("x", 1)).hasMessageContaining("No instance");
        new NamespaceRules(local.store).set(Callers.of(Role.ADMIN), SHOP, 0,
                new NamespaceRules.ReviewRules(true, 1, false, 0));

        assertThatThrownBy(() -> setForAll("x", 1)).hasMessageContaining("requires review");
        assertThat(levels.list(EDITOR, A.service()).settable()).isFalse();
    }

    @Test
    void theHistoryHasAnEarlyEndButNoneForAReplacementOrAnExpiry() {
        LogLevelHistory history = new LogLevelHistory(local.store, local.clock);
        set("com.shop", 15);
        history.follow();
        report(setForAll("com.shop", 10), LogLevelState.ACTIVE);
        set("sql", 1);
        history.follow();
        local.pass(Duration.ofMinutes(2));
        levels.end(EDITOR, A.service(), "com.shop");

        assertThat(history.of(EDITOR, SHOP)).extracting(LogLevelHistory.Entry::level)
                .extracting(one -> one.logger() + " " + one.instance() + " " + one.state() + " " + one.duration())
                .containsExactlyInAnyOrder("com.shop a PENDING PT15M", "com.shop null PENDING PT10M",
                        "sql a PENDING PT1M", "com.shop null ENDED PT2M");
    }

    private TemporaryLogLevel setForAll(String logger, int minutes) {
        return levels.set(EDITOR, A.service(), request(logger, minutes)).levels().stream().map(ServiceLogLevel::level)
                .filter(level -> level.instance() == null).findFirst().orElseThrow();
    }

    private void register(InstanceKey instance, String support) {
        catalog.register(INSTANCE, instance, new Registration("127.0.0.1", 80, false, Duration.ofHours(1), null,
                Map.of(LogLevelSupport.METADATA, support)));
    }

    private void start(String time) {
        catalog.register(INSTANCE, A, new Registration("127.0.0.1", 80, false, Duration.ofHours(1), null,
                Map.of(LogLevelSupport.METADATA, "enabled", "start-time", time)));
    }

    private TemporaryLogLevel set(String logger, int minutes) {
        return levels.set(EDITOR, A, request(logger, minutes)).levels().getLast();
    }

    private InstanceLogLevels report(TemporaryLogLevel level, LogLevelState state) {
        return levels.report(INSTANCE, A,
                new LogLevelReportRequest(List.of(new LevelStateRequest(level.id(), state, null))));
    }

    private List<String> states() {
        return levels.list(EDITOR, A).levels().stream().map(level -> level.logger() + " " + level.state()).toList();
    }

    private static LogLevelRequest request(String logger, int minutes) {
        return new LogLevelRequest(logger, "DEBUG", Duration.ofMinutes(minutes), null);
    }

    private static InstanceKey key(String id) {
        return new InstanceKey(new ServiceKey(SHOP, new ServiceName("orders")), new InstanceId(id));
    }
}
