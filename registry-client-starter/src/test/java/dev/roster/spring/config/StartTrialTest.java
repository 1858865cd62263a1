package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.RosterConfigSource.Report;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.refresh.ConfigDataContextRefresher;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;

/** A version that an application rejects does not become its last good copy, and does not crash its next start. */
@ExtendWith(OutputCaptureExtension.class)
class StartTrialTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final AtomicBoolean SECOND_BANK_IS_UP = new AtomicBoolean();

    @RegisterExtension
    final Applications applications = new Applications().with("spring.config.import", "roster:")
            .with("roster.config.timeout", "60s");

    private final FakeRoster roster = applications.roster().publish("orders", "limits.max-amount: 5");

    @BeforeEach
    void begin() {
        SECOND_BANK_IS_UP.set(false);
    }

    private ConfigurableApplicationContext run(String... arguments) {
        return applications.run(WebApplicationType.NONE, Application.class, arguments);
    }

    private static Report report(ConfigurableApplicationContext context, String item) {
        return context.getBean(ImportedItems.class).reports().stream()
                .filter(report -> report.item().name().equals(item)).findFirst().orElseThrow();
    }

    private void rejectAndStop(String content) {
        try (ConfigurableApplicationContext context = run()) {
            roster.publish("orders", content);
            await().atMost(SOON).until(() -> applications.lastGood().resolve("default-orders.json.rejected").toFile()
                    .exists() && report(context, "orders").rejected() != null);
        }
    }

    private static void assertRunsOnTheCopy(ConfigurableApplicationContext context) {
        assertThat(context.getBean(Limits.class).maxAmount()).isEqualTo(5);
        assertThat(report(context, "orders")).extracting(Report::applied, Report::current, Report::rejected)
                .containsExactly(1L, 2L, 2L);
    }

    @Test
    void startsOnTheCopyAfterARefreshHasRejectedAVersion(CapturedOutput output) {
        rejectAndStop("limits.max-amount: many\nextra: true");

        try (ConfigurableApplicationContext context = run()) {
            assertRunsOnTheCopy(context);
            assertThat(context.containsBean("extra")).isFalse();
            assertThat(report(context, "orders").problems()).map(Problem::property)
                    .containsExactly("limits.max-amount");
            assertThat(output).contains("Version 2 of configuration 'orders' of Roster's namespace 'default' is "
                    + "rejected, the application starts with the last good copy, version 1: limits.max-amount");
        }

        roster.leave();
        assertThat(run().getBean(Limits.class).maxAmount()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"limits.max-amount: many", "logging.level.shop: loud", "a: [1", "a: '{cipher}***'"})
    void startsOnTheCopyWhenABadVersionWasPublishedMeanwhile(String content) {
        run().close();
        roster.publish("orders", content);

        ConfigurableApplicationContext context = run();

        assertRunsOnTheCopy(context);
        roster.publish("orders", "limits.max-amount: 7");
        await().atMost(SOON).untilAsserted(() -> assertThat(report(context, "orders"))
                .extracting(Report::applied, Report::rejected).containsExactly(3L, null));
    }

    @Test
    void leavesOutTheWholeChangeSetOfABadVersionUntilItIsFixed() {
        roster.publish("application", "url: old");
        run().close();
        roster.publish("application", "url: new").publishAlong("orders", "yaml", "limits.max-amount: many");

        ConfigurableApplicationContext context = run();

        assertRunsOnTheCopy(context);
        assertThat(context.getEnvironment().getProperty("url")).isEqualTo("old");
        roster.publish("orders", "limits.max-amount: 7");
        await().atMost(SOON).until(() -> "new".equals(context.getEnvironment().getProperty("url")));
    }

    @Test
    void replacesOnlyTheItemAtFaultWithItsActiveDocuments() {
        roster.publish("application", "a: old\nb: shared").publish("orders-eu",
                "b: first\n---\nspring.config.activate.on-profile: eu\nb: eu\n---\n"
                        + "spring.config.activate.on-profile: us\nb: us");
        run("--spring.profiles.active=eu").close();
        roster.publish("application", "a: new\nb: shared").publish("orders-eu",
                "limits.max-amount: many\n---\nc: bad\nlogging.level.trial.of.start: trace");

        ConfigurableApplicationContext context = run("--spring.profiles.active=eu");

        assertThat(context.getEnvironment().resolvePlaceholders("${a} ${b} ${c:none}")).isEqualTo("new eu none");
        assertThat(LoggerFactory.getLogger("trial.of.start").isTraceEnabled()).isFalse();
        assertThat(report(context, "application")).extracting(Report::applied, Report::rejected).containsExactly(2L,
                null);
        assertThat(report(context, "orders-eu").rejected()).isEqualTo(2L);
    }

    @Test
    void startsOnTheCopyWhenOnlyABeanShowsTheFaultAndTriesAgain() {
        rejectAndStop("limits.max-amount: 6\nbank: second");
        try (ConfigurableApplicationContext context = run()) {
            assertRunsOnTheCopy(context);
        }
        SECOND_BANK_IS_UP.set(true);

        ConfigurableApplicationContext context = run();

        await().atMost(SOON).untilAsserted(() -> {
            assertThat(report(context, "orders")).extracting(Report::applied, Report::rejected).containsExactly(2L,
                    null);
            assertThat(applications.lastGood().resolve("default-orders.json.rejected")).content()
                    .as("the record needs a restart").contains("kind=UNPROVEN");
        });
    }

    @Test
    void triesTheCurrentVersionAfterAStartOnTheCopyHasFailed() {
        rejectAndStop("limits.max-amount: 6\nbank: second");
        SECOND_BANK_IS_UP.set(true);
        assertThatThrownBy(() -> run("--closed=first")).hasRootCauseMessage("closed");

        assertThat(run("--closed=first").getBean(Limits.class).maxAmount()).isEqualTo(6);
    }

    @Test
    void startsWithAValueThatOnlyTheApplicationsConversionServiceConverts() {
        applications.run(WebApplicationType.NONE, Converting.class).close();
        roster.publish("orders", "size: dozen");

        assertThat(applications.run(WebApplicationType.NONE, Converting.class).getBean("size")).isEqualTo(12);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsWhatAnotherRefresherHasAppliedUnlessItWouldFailAStart(boolean automatic, CapturedOutput output) {
        try (ConfigurableApplicationContext context = applications.run(WebApplicationType.NONE,
                automatic ? OwnRefresher.class : Bare.class, "--roster.config.refresh.enabled=" + automatic)) {
            ImportedItems source = context.getBean(ImportedItems.class);
            for (String amount : List.of("6", "many")) {
                roster.publish("orders", "limits.max-amount: " + amount);
                if (!automatic) {
                    await().atMost(SOON).until(() -> !source.outdated().isEmpty());
                    context.getBean(ContextRefresher.class).refresh();
                }
                await().atMost(SOON).until(() -> amount.equals("6")
                        ? report(context, "orders").applied() == 2
                        : output.getAll().contains("does not become the last good copy"));
            }
        }
        roster.leave();

        assertThat(applications.run(WebApplicationType.NONE, Bare.class).getBean(Limits.class).maxAmount())
                .isEqualTo(6);
    }

    @Test
    void takesARejectedVersionWhenThePropertyAtFaultIsOverridden() {
        rejectAndStop("limits.max-amount: many\nextra: true");

        ConfigurableApplicationContext context = run("--limits.maxAmount=9");

        assertThat(context.containsBean("extra")).isTrue();
        assertThat(report(context, "orders").rejected()).isNull();
    }

    @Test
    void keepsTheCopyWhenAStartFails() {
        run().close();
        roster.publish("orders", "limits.max-amount: 6\nbank: second");
        assertThatThrownBy(this::run).hasRootCauseMessage("no route");

        roster.leave();

        assertThat(run().getBean(Limits.class).maxAmount()).isEqualTo(5);
    }

    /** Each content is accepted by a refresh, which does not create the vault again. */
    private void refreshAndStop(String... contents) {
        try (ConfigurableApplicationContext context = run()) {
            for (String content : contents) {
                long before = report(context, "orders").applied();
                roster.publish("orders", content);
                await().atMost(SOON).until(() -> report(context, "orders").applied() > before);
            }
        }
    }

    @Test
    void keepsTheVersionOfTheLastStartAsItsCopyWhileAValueNeedsARestart(CapturedOutput output) {
        refreshAndStop("vault: locked\nextra: true", "vault: locked\nnote: newest");
        roster.leave();

        for (int start = 0; start < 2; start++) {
            try (ConfigurableApplicationContext context = run()) {
                assertThat(context.getBean(Vault.class).state()).isEqualTo("open");
                assertThat(output).contains("last good copy, version 1: no start has tried it");
                assertThat(context.getEnvironment().getProperty("note")).as("when it is ready").isEqualTo("newest");
            }
        }
    }

    @Test
    void returnsToTheCopyWhenTheVersionOfTheLastStartFailsToo() {
        refreshAndStop("vault: moved");
        roster.leave();
        assertThatThrownBy(() -> run("--closed=first")).hasRootCauseMessage("closed");
        assertThatThrownBy(() -> run("--closed=first")).hasRootCauseMessage("closed");

        assertThat(run().getBean(Vault.class).state()).isEqualTo("moved");
    }

    @Test
    void doesNotGoBackBehindACopyThatAStartHasTried() {
        refreshAndStop("vault: moved");
        run().close();
        roster.leave();
        assertThatThrownBy(() -> run("--closed=first")).hasRootCauseMessage("closed");

        assertThat(run().getBean(Vault.class).state()).isEqualTo("moved");
    }

    @Test
    void triesAValueThatNeedsARestartAndFallsBackAtTheNextStart() {
        refreshAndStop("vault: locked");

        assertThatThrownBy(this::run).hasRootCauseMessage("locked");
        assertThat(run().getBean(Vault.class).state()).isEqualTo("open");
    }

    @Test
    void doesNotServeWithTheBeansThatARejectedVersionHasChosen() {
        run().close();
        roster.publish("orders", "limits.max-amount: many\nextra: true");

        assertThatThrownBy(this::run).hasStackTraceContaining("has already decided which beans exist");

        ConfigurableApplicationContext context = run();
        assertRunsOnTheCopy(context);
        assertThat(context.containsBean("extra")).isFalse();
    }

    @Test
    void failsAsSpringBootDoesWithoutACopy() {
        roster.publish("orders", "limits.max-amount: many");

        assertThatThrownBy(this::run).hasStackTraceContaining("limits.max-amount");
    }

    @ConfigurationProperties("limits")
    record Limits(@DefaultValue("100") int maxAmount) {}

    static class Bank {}

    record Vault(String state) {}

    @Import(LiveApplication.Refresh.class)
    @EnableConfigurationProperties(Limits.class)
    static class Bare {}

    @Import(Bare.class)
    static class OwnRefresher {
        @Bean
        ConfigDataContextRefresher refresher(ConfigurableApplicationContext context,
                org.springframework.cloud.context.scope.refresh.RefreshScope scope, RefreshProperties properties) {
            return new ConfigDataContextRefresher(context, scope, properties) {
                @Override
                public synchronized Set<String> refresh() {
                    return refreshEnvironment();
                }
            };
        }
    }

    @Import(LiveApplication.Refresh.class)
    @ImportAutoConfiguration(PropertyPlaceholderAutoConfiguration.class)
    static class Converting {
        @Bean
        ConversionService conversionService() {
            DefaultConversionService service = new DefaultConversionService();
            service.addConverter(String.class, Integer.class,
                    text -> text.equals("dozen") ? 12 : Integer.parseInt(text));
            return service;
        }

        @Bean
        Integer size(@Value("${size:1}") Integer size) {
            return size;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Limits.class)
    static class Application {

        @Bean
        @RefreshScope
        Bank bank(@Value("${bank:first}") String name, @Value("${closed:}") String closed) {
            if (name.equals(closed)) {
                throw new IllegalStateException("closed");
            }
            if (name.equals("second") && !SECOND_BANK_IS_UP.get()) {
                throw new IllegalStateException("no route");
            }
            return new Bank();
        }

        @Bean
        Vault vault(@Value("${vault:open}") String state) {
            if (state.equals("locked")) {
                throw new IllegalStateException(state);
            }
            return new Vault(state);
        }

        @Bean
        @ConditionalOnProperty("extra")
        String extra() {
            return "extra";
        }
    }
}
