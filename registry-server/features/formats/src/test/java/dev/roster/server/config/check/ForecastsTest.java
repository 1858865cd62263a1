package dev.roster.server.config.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.check.Forecast.Group;
import dev.roster.server.config.check.Forecast.Needs;
import dev.roster.server.config.check.Forecast.Required;
import dev.roster.server.config.check.Forecast.State;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ForecastsTest {
    private static final Caller APPLICATION = Callers.of(Role.APPLICATION);

    @AutoClose
    private final LocalStore local = new LocalStore();
    private final Forecasts forecasts = new Forecasts(local.store, local.clock);

    private static Forecast forecast(State state, String... names) {
        return new Forecast(List.of(new Group(state, null, List.of(names))), null);
    }

    private void report(String application, State state, String... names) {
        forecasts.report(APPLICATION, new ApplicationName(NamespaceName.DEFAULT, application), forecast(state, names));
    }

    private List<String> expected(Caller caller, String... names) {
        return forecasts.of(caller, NamespaceName.DEFAULT, List.of("orders", "no name!"), List.of(names)).stream()
                .map(one -> one.name() + " " + one.state()).toList();
    }

    @Test
    void findsAnySpellingElementsOfListsAndNamesBelowAWildcard() {
        report("orders", State.IN_EFFECT, "shop.max-items", "shop.hosts", "logging.level.*");

        assertThat(expected(APPLICATION, "shop.maxItems #2", "shop.hosts[1].port", "shop.other", "logging.level.a.b",
                "logging.level.[a]")).containsExactly("logging.level.a.b IN_EFFECT", "shop.hosts[1].port IN_EFFECT",
                        "shop.maxItems #2 IN_EFFECT");
    }

    @Test
    void isUnknownWhileInstancesThatUseAPropertyDisagree() {
        report("orders", State.NEEDS_RESTART, "a");
        local.pass(Forecasts.RENEWAL);
        report("orders", State.IN_EFFECT, "a", "b");
        report("orders", State.NOT_USED, "b");
        assertThat(expected(APPLICATION, "a", "b")).containsExactly("a UNKNOWN", "b IN_EFFECT");

        local.pass(Forecasts.LIFETIME.minus(Forecasts.RENEWAL));

        assertThat(expected(APPLICATION, "a")).containsExactly("a IN_EFFECT");
    }

    @Test
    void writesARepeatedForecastOnlyToRenewIt() {
        report("orders", State.IN_EFFECT, "a");
        long first = local.revision();
        report("orders", State.IN_EFFECT, "a");
        assertThat(local.revision()).isEqualTo(first);

        local.pass(Forecasts.RENEWAL);
        report("orders", State.IN_EFFECT, "a");
        local.pass(Forecasts.LIFETIME.minusSeconds(1));

        assertThat(expected(APPLICATION, "a")).hasSize(1);
    }

    @Test
    void deletesSurplusAndExpiredForecasts() {
        IntStream.range(0, 20).forEach(i -> report("orders", State.IN_EFFECT, "p" + i));
        assertThat(local.store.view().count(CheckKeys.FORECASTS)).isEqualTo(Forecasts.MAX_OF_APPLICATION);
        assertThat(expected(APPLICATION, "p0", "p19")).containsExactly("p19 IN_EFFECT");

        local.pass(Forecasts.LIFETIME);
        report("billing", State.IN_EFFECT, "a");

        assertThat(local.store.view().count(CheckKeys.FORECASTS)).isOne();
    }

    @Test
    void stopsAtTheQuotaOfTheNamespace() {
        String[] names = IntStream.range(0, 3900).mapToObj(i -> MetadataSupply.hash(new byte[i]))
                .toArray(String[]::new);

        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> report("app" + i, State.IN_EFFECT, names)))
                .isInstanceOf(MetadataSupplyException.class).hasMessageContaining("namespace default");
    }

    @Test
    void boundsTheResultForManyApplicationsAndProperties() {
        List<String> applications = IntStream.range(0, 20).mapToObj(i -> "app" + i).toList();
        applications.forEach(application -> report(application, State.IN_EFFECT, "a.*"));

        assertThat(forecasts.of(APPLICATION, NamespaceName.DEFAULT, applications,
                IntStream.range(0, 10_000).mapToObj(i -> "a.p" + i).toList()).stream()
                .map(Forecasts.Expected::application).distinct()).hasSize(5);
    }

    @Test
    void needsTheRightsOfTheApplication() {
        report("orders", State.IN_EFFECT, "a");

        assertThat(expected(Callers.reading(AccessScope.Kind.ITEMS, "application"), "a")).isEmpty();
        assertThatThrownBy(() -> forecasts.report(Callers.of(Role.READER),
                new ApplicationName(NamespaceName.DEFAULT, "orders"), forecast(State.UNKNOWN, "a")))
                .isInstanceOf(ForbiddenException.class);
    }

    @Test
    void rejectsWhatExceedsALimit() {
        for (List<String> names : List.of(List.<String>of(), List.of("x".repeat(501)), Collections.nCopies(5001, "a"),
                Collections.nCopies(501, "x".repeat(500)))) {
            assertThatThrownBy(() -> forecast(State.IN_EFFECT, names.toArray(String[]::new)))
                    .isInstanceOf(InvalidArgumentException.class);
        }
    }

    @Test
    void readsTheFirstFormat() {
        byte[] sample = HexFormat.of().parseHex("0180bbef970d002018789c6364e4f4f48b77757373750e6160644c040018f60312");
        Outcome.await(local.store.commit(
                Txn.of(new PutKey(Key.of("config/forecasts/default/orders/0"), Value.of(sample), LeaseId.NONE))));

        assertThat(expected(APPLICATION, "a")).containsExactly("a IN_EFFECT");
    }

    @Test
    void readsTheSecondFormatAndTakesTheNeedsOfTheNewestBuild() {
        Needs needs = new Needs(List.of("default/orders"), List.of("eu"), List.of(new Required("a", "bean", "b")));
        Needs none = new Needs(needs.items(), needs.profiles(), List.of());
        byte[] sample = HexFormat.of().parseHex(
                "0280bbef970d004229789c636260e44b494d4b2ccd29d1cf2f4a492d2a66644a2d65644c64494a4dcc63644c020097e608f3");
        Outcome.await(local.store.commit(
                Txn.of(new PutKey(Key.of("config/forecasts/default/orders/0"), Value.of(sample), LeaseId.NONE))));
        assertThat(forecasts.needs(APPLICATION, NamespaceName.DEFAULT, "orders")).containsExactly(needs);

        forecasts.report(APPLICATION, new ApplicationName(NamespaceName.DEFAULT, "orders"),
                new Forecast(List.of(), none));

        assertThat(forecasts.needs(APPLICATION, NamespaceName.DEFAULT, "orders")).containsExactly(none);
    }
}
