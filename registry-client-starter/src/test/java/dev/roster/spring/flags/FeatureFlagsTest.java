package dev.roster.spring.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.FlagEvaluationDetails;
import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.MutableStructure;
import dev.openfeature.sdk.NoOpProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderState;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.providers.memory.InMemoryProvider;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

class FeatureFlagsTest {
    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60));
    private static final String OWN = "roster.flags.orders";
    private static final String SET = """
            {"flags": {"limit": {"state": "ENABLED", "variants": {"low": 1, "high": 9}, "defaultVariant": "low",
              "targeting": {"if": [{"in": ["staff", {"var": "user.roles"}]}, "high"]}, "metadata": {"owner": "web"}}}}""";

    @RegisterExtension
    private final Applications applications = new Applications();

    private final FakeRoster roster = applications.roster();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Orders {
        @Bean
        OpenFeatureAPI api() {
            return OpenFeatureAPI.createIsolated();
        }
    }

    @Test
    void followsTheStreamAndRestartsFromTheLastGoodCopy() {
        roster.publish("roster.flags.application", "json", SET.replace("1", "2")).publish(OWN, "json", SET);
        try (ConfigurableApplicationContext context = start("60s", "optional:roster:")) {
            Client flags = context.getBean(OpenFeatureAPI.class).getClient();
            List<String> changed = new CopyOnWriteArrayList<>();
            flags.onProviderConfigurationChanged(event -> changed.addAll(event.getFlagsChanged()));
            assertThat(flags.getIntegerValue("limit", 0)).isEqualTo(1);
            assertThat(flags.getDoubleValue("limit", 0.0, new MutableContext().add("user",
                    new MutableStructure().add("roles", List.of(new Value("staff")))))).isEqualTo(9);
            assertThat(flags.getIntegerDetails("limit", 0).getFlagMetadata().getString("owner")).isEqualTo("web");
            assertThat(flags.getStringDetails("limit", "").getErrorCode()).isEqualTo(ErrorCode.TYPE_MISMATCH);
            assertThat(flags.getStringDetails("other", "").getErrorCode()).isEqualTo(ErrorCode.FLAG_NOT_FOUND);

            roster.publish(OWN, "json", SET.replace("1", "3"));
            SOON.until(() -> changed.contains("limit"));
            roster.publish(OWN, "json", "{}");
            SOON.until(() -> roster.reports().toString().contains("flags: found nothing"));
            assertThat(flags.getIntegerValue("limit", 0)).isEqualTo(3);
        }
        assertThat(roster.calls()).anyMatch(call -> call.contains("/flag-sets/orders/uses"));
        roster.leave();

        assertThat(start("0s", "").getBean(Client.class).getIntegerValue("limit", 0)).isEqualTo(3);
    }

    @Test
    void startsWithoutServerOrCopyAndRecoversDespiteADeniedSet() {
        roster.publish(OWN, "json", SET).deny("roster.flags.application", true).leave();
        Client flags = start("0s", "").getBean(Client.class);
        assertThat(flags.getIntegerDetails("limit", 0).getErrorCode()).isEqualTo(ErrorCode.PROVIDER_NOT_READY);

        roster.comeBack();

        SOON.until(() -> flags.getProviderState() == ProviderState.READY);
        assertThat(flags.getIntegerValue("limit", 0)).isEqualTo(1);
    }

    @Test
    void readsAListOfFlagsInYaml() {
        roster.publish(OWN, "yaml",
                "flags: [{key: 'shop/cart:v2', state: ENABLED, variants: {a: 7}, defaultVariant: a}]");

        assertThat(start("60s", "optional:roster:").getBean(Client.class).getIntegerValue("shop/cart:v2", 0))
                .isEqualTo(7);
    }

    @Test
    void leavesAnotherDefaultProviderAlone() {
        OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
        new ProviderRegistration(api, new InMemoryProvider(Map.of())).close();
        assertThat(api.getProvider()).isInstanceOf(NoOpProvider.class);
        InMemoryProvider own = new InMemoryProvider(Map.of());
        api.setProviderAndWait(own);

        new ProviderRegistration(api, new InMemoryProvider(Map.of())).close();

        assertThat(api.getProvider()).isSameAs(own);
        try (ProviderRegistration registration = new ProviderRegistration(api, new NoOpProvider())) {
            assertThat(registration.client().getBooleanDetails("absent", false).getErrorCode())
                    .as("the own provider's result").hasToString("FLAG_NOT_FOUND");
        }
        api.shutdown();
    }

    @Test
    void withRosterDisabledReturnsTheDefaultsInTheCodeOrTheValuesOfProperties() {
        Client flags = startDisabled(Orders.class, "new-checkout=true", "shop.maxItems=7", "[shop/cart:v2]=0.5",
                "theme_name=007", "banner={\"color\": \"red\", \"sizes\": [1, 2]}").getBean(Client.class);

        assertThat(flags.getBooleanDetails("other", true)).returns(true, FlagEvaluationDetails::getValue)
                .returns(null, FlagEvaluationDetails::getErrorCode);
        assertThat(flags.getBooleanValue("new-checkout", false)).isTrue();
        assertThat(flags.getIntegerValue("shop.maxItems", 0)).isEqualTo(7);
        assertThat(flags.getDoubleValue("shop/cart:v2", 0.0)).isEqualTo(0.5);
        assertThat(flags.getStringValue("theme_name", "")).isEqualTo("007");
        assertThat(flags.getObjectValue("banner", new Value()).asStructure().asObjectMap())
                .isEqualTo(Map.of("color", "red", "sizes", List.of(1, 2)));
        assertThat(flags.getIntegerDetails("new-checkout", 3)).returns(3, FlagEvaluationDetails::getValue)
                .returns(ErrorCode.TYPE_MISMATCH, FlagEvaluationDetails::getErrorCode);
        assertThat(roster.calls()).isEmpty();
    }

    /** Spring's test framework keeps the contexts of earlier tests open, and they share OpenFeature's API. */
    @Test
    void contextsThatShareTheApiKeepTheirOwnFlags() {
        roster.publish(OWN, "json", SET);
        Client first = startDisabled(SharingTheApi.class, "limit=5").getBean(Client.class);
        Client second = startDisabled(SharingTheApi.class, "limit=6").getBean(Client.class);
        assertThat(SharingTheApi.API.getClient().getIntegerValue("limit", 0)).isEqualTo(6);

        Client connected = applications.run(WebApplicationType.NONE, SharingTheApi.class,
                "--roster.flags.enabled=true", "--roster.flags.timeout=60s", "--roster.flags.test-values.limit=7")
                .getBean(Client.class);
        Client last = startDisabled(SharingTheApi.class, "limit=8").getBean(Client.class);

        assertThat(List.of(first, second, connected, last, SharingTheApi.API.getClient()))
                .map(client -> client.getIntegerValue("limit", 0)).containsExactly(5, 6, 1, 8, 1);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class SharingTheApi {
        static final OpenFeatureAPI API = OpenFeatureAPI.createIsolated();

        @Bean
        OpenFeatureAPI api() {
            return API;
        }
    }

    private ConfigurableApplicationContext startDisabled(Class<?> application, String... values) {
        return applications.run(WebApplicationType.NONE, application, Stream.concat(
                Stream.of("--roster.client.enabled=false", "--roster.flags.enabled=true",
                        "--spring.config.import=optional:roster:"),
                Stream.of(values).map("--roster.flags.test-values."::concat)).toArray(String[]::new));
    }

    private ConfigurableApplicationContext start(String timeout, String imports) {
        return applications.run(WebApplicationType.NONE, Orders.class, "--spring.application.name=orders",
                "--roster.flags.enabled=true", "--roster.flags.timeout=" + timeout,
                "--spring.config.import=" + imports);
    }
}
