package dev.roster.spring.effects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.PropertyReport;
import dev.roster.spring.config.PropertyForecasts;
import dev.roster.spring.config.PropertyStates;
import dev.roster.spring.config.ReadsOfTheStarter;
import dev.roster.spring.config.RosterConfigSource;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** The state that is reported for each way of using a property. */
class PropertyStatesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @RegisterExtension
    final Applications applications = new Applications();

    private final FakeRoster roster = applications.roster();

    private ConfigurableApplicationContext run(String... arguments) {
        return applications.run(WebApplicationType.NONE, Shop.class,
                Stream.concat(Stream.of("--spring.config.import=roster:"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static RosterConfigSource.Report item(ConfigurableApplicationContext context, String name) {
        return context.getBean(RosterConfigSource.class).reports().stream()
                .filter(report -> report.item().name().equals(name)).findFirst().orElseThrow();
    }

    private Map<String, String> publish(ConfigurableApplicationContext context, String name, String content) {
        long before = item(context, name).current();
        roster.publish(name, content);
        await().atMost(PATIENCE).until(() -> item(context, name), item -> item.current() > before
                && (item.applied() == item.current() || Long.valueOf(item.current()).equals(item.rejected())));
        return states(context, name);
    }

    private static Map<String, String> states(ConfigurableApplicationContext context, String name) {
        return context.getBean(PropertyStates.class).of(item(context, name)).stream().collect(Collectors.toMap(
                PropertyReport::name, one -> one.state() + (one.detail() == null ? "" : ": " + one.detail())));
    }

    private static Map<String, String> forecast(ConfigurableApplicationContext context) {
        return forecast(PropertyForecasts.of(context).orElseThrow());
    }

    private static Map<String, String> forecast(PropertyForecasts forecasts) {
        Map<String, String> states = new HashMap<>();
        forecasts.compute().groups()
                .forEach(group -> group.names().forEach(name -> states
                        .put(relaxed(name), group.state() + (group.detail() == null ? "" : ": " + group.detail()))));
        return states;
    }

    private static String relaxed(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    @Test
    void aForecastOmitsTheDefaultsOfPlaceholders() {
        roster.publish("orders", "db.password: ${db.secret:hunter2}");
        ConfigurableApplicationContext context = run();
        assertThat(context.getEnvironment().getProperty("db.password")).isEqualTo("hunter2");

        assertThat(forecast(context).toString()).contains("db.secret").doesNotContain("hunter2");
    }

    @Test
    void aForecastNamesWhatOverridesEveryItem() {
        roster.publish("application", "shop.live: 1");
        roster.publish("orders", "unchanged: 1");

        assertThat(forecast(run("--shop.live=2", "--logging.level.shop.cart=info")))
                .extractingByKeys("shop.live", "logging.level.shop.cart")
                .containsOnly("OVERRIDDEN: set by the command line");
    }

    @Test
    void aForecastIsComputedAgainOnlyAfterAChange() {
        roster.publish("orders", "amount: 1\nfooter: a");
        ConfigurableApplicationContext context = run();
        PropertyForecasts forecasts = PropertyForecasts.of(context).orElseThrow();
        // Background threads may still read a property for the first time.
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(forecasts.compute()).isSameAs(forecasts.compute()));
        assertThat(forecast(forecasts)).containsEntry("amount", "NOT_USED").doesNotContainKeys("added", "computed")
                .hasEntrySatisfying("report.title", state -> assertThat(state).startsWith("UNKNOWN"));

        context.getBean("report");
        assertThat(forecast(forecasts).get("report.title")).as("a new bean").doesNotContain("lazy");

        context.getBean(Shop.Checkout.class).lookUp("computed");
        assertThat(forecast(forecasts)).as("a new name").containsEntry("computed", "IN_EFFECT");

        context.getBean(Shop.Checkout.class).lookUp("amount");
        assertThat(forecast(forecasts)).as("a new reader").containsEntry("amount", "IN_EFFECT");

        publish(context, "orders", "amount: 1\nfooter: a\nadded: 1");
        assertThat(forecast(forecasts)).as("a new property").containsEntry("added", "NOT_USED");

        publish(context, "orders", "amount: 1\nfooter: ${added}\nadded: 1");
        assertThat(forecast(forecasts).get("added")).as("a new placeholder")
                .startsWith("NEEDS_RESTART: through footer");

        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("own", Map.of("added", "2")));
        assertThat(forecast(forecasts)).as("a new source").containsEntry("added",
                "OVERRIDDEN: set by property source 'own'");
    }

    @Test
    void thePropertiesOfAStreamBinderAreNotCalledUnused() {
        roster.publish("orders", "unchanged: 1");
        ConfigurableApplicationContext context = run();
        context.getBeanFactory().registerSingleton("bindingService", new Object());
        String property = "spring.cloud.stream.rabbit.bindings.orders-in-0.consumer.prefetch";

        assertThat(publish(context, "orders", property + ": 5").get(property)).startsWith("UNKNOWN");
    }

    @Test
    void theConsumerInTheWorstStateDecides() {
        // The setting, and its state.
        List<String[]> cases = """
                shop.live: 1 | IN_EFFECT
                shop.rates.eur: 1 | IN_EFFECT
                shop.hosts: [a, b] | IN_EFFECT
                shop.retry.pause: 1 | IN_EFFECT
                banner.text: a | IN_EFFECT
                report.title: a | IN_EFFECT
                each-time: a | IN_EFFECT
                logging.level.shop: debug | IN_EFFECT
                shop.copied: 1 | NEEDS_RESTART: bean 'checkout' read it once, in Shop.checkout
                shop.base: 1 | NEEDS_RESTART: bean 'checkout' read it once, in Shop.checkout
                shop.retry.attempts: 1 | NEEDS_RESTART: bean 'checkout' read it once, in Shop.checkout
                shop.indirect: 1 | NEEDS_RESTART: bean 'catalog' read it once, in Shop.catalog
                shop.in-factory: 1 | NEEDS_RESTART: bean 'port' read it once, in Shop.PortFactory.getObject
                shop.atReady: 1 | NEEDS_RESTART: bean 'checkout' read it once, in Shop.Checkout.ready
                shop.in_expression: 1 | NEEDS_RESTART: @Value in bean 'checkout' keeps the old value
                shop.flag: true | NEEDS_RESTART: a condition, such as @ConditionalOnProperty, read it at the start
                banner.color: red | NEEDS_RESTART: bean 'catalog' read it once, in Shop.catalog
                footer: a | NEEDS_RESTART: @Value in bean 'checkout' keeps the old value
                cleanup: 0 0 1 * * * | NEEDS_RESTART: @Scheduled in bean 'checkout' keeps the old value
                read-at-start: a | NEEDS_RESTART: bean 'catalog' read it once, in Shop.catalog
                limits.maxAmount: 2 | NEEDS_RESTART: Shop.Limits is immutable, and injected into bean 'checkout'
                logging.pattern.file: a | NEEDS_RESTART: it is read once, at the start
                spring.task.execution.pool.core-size: 2 | NEEDS_RESTART: what was built from TaskExecutionProperties keeps the old value
                shop.cached: 1 | UNKNOWN: Shop.Checkout.cached reads it and may cache it
                shop.in-lambda: 1 | UNKNOWN: bean 'supplier' may have read it only once, in Shop.supplier
                shop.in-child: 1 | UNKNOWN: bean 'shop' may have read it only once, in OfChildContext.weight
                by-hand.key: a | UNKNOWN: Shop has bound its prefix by itself
                spring.aop.auto: true | UNKNOWN: Spring or a library may have kept what it read at the start
                spring.application.group: a | UNKNOWN: Spring or a library may have kept what it read at the start
                shop.lvie: 1 | NOT_USED
                limits.typo: 1 | NOT_USED
                server.prot: 1 | NOT_USED
                computed: a | NOT_USED
                injected.size: 1 | OVERRIDDEN: set by the command line
                """.lines().map(line -> line.split(" \\| ")).toList();
        roster.publish("orders", "unchanged: 1");
        ConfigurableApplicationContext context = run("--injected.SIZE=7");
        Map<String, String> forecast = forecast(context);

        Map<String, String> states = publish(context, "orders",
                cases.stream().map(one -> one[0]).collect(Collectors.joining("\n", "unchanged: 1\n", "")));

        assertThat(states).containsExactlyInAnyOrderEntriesOf(
                cases.stream().collect(Collectors.toMap(one -> one[0].split(":")[0], one -> one[1])));
        // None of them was set before. Entries of maps and names that nothing has asked for cannot be foreseen.
        assertThat(states.keySet())
                .filteredOn(name -> !name.equals("report.title") && forecast.containsKey(relaxed(name)))
                .allSatisfy(name -> assertThat(forecast.get(relaxed(name))).isEqualTo(states.get(name)));
        assertThat(forecast.get("report.title")).as("of a lazy bean").startsWith("UNKNOWN");
        assertThat(states.keySet().stream().filter(name -> !forecast.containsKey(relaxed(name))))
                .containsExactlyInAnyOrder("shop.rates.eur", "logging.level.shop", "by-hand.key", "shop.lvie",
                        "limits.typo", "server.prot", "computed", "each-time");
        assertThat(forecast).containsEntry("logging.level.*", "IN_EFFECT").containsEntry("unchanged", "NOT_USED");
        assertThat(context.getBean(MeterRegistry.class).get("roster.config.properties").tag("state", "not_used").gauge()
                .value()).isEqualTo(4);
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(roster.reports()).last().asString()
                .contains("{\"name\":\"shop.live\",\"state\":\"in_effect\",\"version\":2}"));

        assertThat(context.getBean(Shop.Checkout.class).lookUp("computed")).isEqualTo("a");
        assertThat(states(context, "orders")).containsEntry("computed", "IN_EFFECT");
    }

    @Test
    void stopsInspectingTheReadsOfANameButNotBecauseOfRefreshes() {
        roster.publish("orders", "unchanged: 1");
        ConfigurableApplicationContext context = run("--reads=1000");
        Binder binder = Binder.get(context.getEnvironment());
        ContextRefresher refresher = context.getBean(ContextRefresher.class);
        // The starter's own reads have no reader, but cost a walk.
        IntStream.range(0, 1000).forEach(i -> ReadsOfTheStarter.read(binder, "banner.text"));
        for (int round = 0; round < 10; round++) {
            IntStream.range(0, 30).forEach(i -> ReadsOfTheStarter.read(binder, "shop.live"));
            refresher.refresh();
        }

        String unknown = "UNKNOWN: it is read too often to know all its readers";
        assertThat(publish(context, "orders", "unchanged: 1\nbanner.text: a\nshop.live: 1\nin-runner: a"))
                .containsEntry("banner.text", unknown).containsEntry("shop.live", "IN_EFFECT")
                .containsEntry("in-runner", unknown);
    }

    @Test
    void followsPropertiesFromVersionToVersion() {
        roster.publish("application", "amount: 1\nfooter: shared").publish("orders", """
                limits.max-amount: ${amount}
                footer: one
                shop: {live: 1, hosts: [a, b], rates: {eur: 1}, copied: 1}
                """);
        ConfigurableApplicationContext context = run("--shop.copied=7");
        assertThat(states(context, "orders")).isEqualTo(Map.of("shop.copied", "OVERRIDDEN: set by the command line"));
        assertThat(states(context, "application")).isEmpty();

        assertThat(publish(context, "application", "amount: 2\nfooter: other")).isEqualTo(Map.of("amount",
                "NEEDS_RESTART: through limits.max-amount: Shop.Limits is immutable, and injected into bean 'checkout'",
                "footer", "OVERRIDDEN: set by item 'orders'"));
        assertThat(publish(context, "application", "amount: 1")).as("back at the value of the start")
                .isEqualTo(Map.of("amount", "IN_EFFECT: through limits.max-amount: same value as at startup", "footer",
                        "IN_EFFECT: same value as at startup"));

        String kept = "limits.max-amount: ${amount}\nshop.hosts: [a]\n";
        assertThat(publish(context, "orders", kept + "report.title: a\ninjected.size: 1\ntypo: 1"))
                .containsEntry("shop.live", "IN_EFFECT").containsEntry("shop.hosts", "IN_EFFECT")
                .containsEntry("shop.rates.eur", "IN_EFFECT").containsEntry("typo", "NOT_USED")
                .containsEntry("footer", "NEEDS_RESTART: @Value in bean 'checkout' keeps the old value");
        assertThat(context.getBean(Shop.Checkout.class).describe()).startsWith("0 7[a]{}");

        assertThat(context.getBean("report")).hasToString("a");
        assertThat(publish(context, "orders", kept)).doesNotContainKey("typo")
                .containsEntry("report.title", "UNKNOWN: bean 'report' was created after the first change")
                .containsEntry("injected.size", "IN_EFFECT")
                .hasEntrySatisfying("footer", state -> assertThat(state).startsWith("NEEDS_RESTART"));

        assertThat(publish(context, "orders", "limits.max-amount: many"))
                .containsEntry("limits.max-amount", "REJECTED: expected int");
        assertThat(context.getBean(PropertyStates.class).of(item(context, "orders")).get(0).name())
                .isEqualTo("limits.max-amount");
    }
}
