package dev.roster.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.fixture.Origins;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.ForeignNames;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignRegistrationTest {
    private static final ForeignRegistration PLAIN = new ForeignRegistration("orders", "a", "10.0.0.7", 8080,
            List.of("blue"),
            Map.of("team", "shop"));

    @Test
    void keepsTheNamesThatAreInStoredKeys() {
        assertThat(PLAIN.key(NamespaceName.DEFAULT)).hasToString("default/orders/a");
        assertThat(PLAIN.key(NamespaceName.DEFAULT, "10.0.0.7").id()).hasToString("a:10.0.0.7");
        assertThat(PLAIN.key(NamespaceName.DEFAULT, "fd00::7").id()).hasToString("a-fd00-7-225cf2f1ecd0f789");
        assertThat(ForeignNames.service("My Shop")).hasToString("My-Shop-21e023186c79473d");
        assertThat(ForeignNames.service("MY SHOP")).hasToString("MY-SHOP-21e023186c79473d");
        assertThat(ForeignNames.id("订单")).hasToString("3d5436ea23d2e9a2");
        assertThat(ForeignNames.check("_alive/1")).hasToString("alive-1-97e6c9a58321c58b");
    }

    @Test
    void keepsApartWhatDiffersOnlyInWhatIsLeftOut() {
        assertThat(List.of("a b", "a/b", "a-b", "", " ", "x".repeat(200), "x".repeat(201)))
                .map(ForeignNames::id).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"Orders.example,Orders.example", "orders.example.,orders.example", "[fd00::7],fd00::7",
            "fd00::7%eth0,fd00::7",
            "[fd00::7%2],fd00::7", "my laptop,my-laptop-688692c433764ef5.invalid"})
    void makesAHostOfAnyText(String declared, String host) {
        assertThat(ForeignNames.host(declared)).isEqualTo(host);
    }

    @Test
    void givesBackWhatDoesNotFit() {
        Map<String, String> metadata = new HashMap<>(Map.of("long", "v".repeat(2000), "n".repeat(64), "v"));
        IntStream.range(0, 70).forEach(i -> metadata.put("entry" + i, "v"));
        ForeignRegistration odd = new ForeignRegistration("My Shop", "a/1", "h".repeat(300), 0,
                List.of("z", "t".repeat(100), "", "a", "z"),
                metadata);

        RegisteredInstance instance = registered(odd);

        assertThat(instance.registration().traits().tags()).containsExactly("a", "z");
        assertThat(instance.metadata()).hasSize(64);
        assertThat(instance.origin("consul").declared().metadata()).hasSize(8);
        assertThat(instance.origin("eureka")).isNull();
        assertThat(ForeignRegistration.shown(instance)).isEqualTo(odd);
    }

    @Test
    void takesTheNearestTraitsThatFit() {
        assertThat(PLAIN.traits("", "blue", "v".repeat(64), 65_535))
                .isEqualTo(new Traits(null, "blue", null, PLAIN.tags(), Traits.MAX_WEIGHT, PLAIN.metadata()));
    }

    @Test
    void showsTheMetadataOfOperatorsButDoesNotRegisterIt() {
        var override = new OperatorOverride(null, null, Map.of("team", "ops"), "", "operator", Instant.EPOCH);
        RegisteredInstance instance = registered(PLAIN).with(new OperatorOverrides(override, null), Instant.EPOCH);

        assertThat(ForeignRegistration.shown(instance).metadata()).containsEntry("team", "ops");
        assertThat(ForeignRegistration.of(instance)).isEqualTo(PLAIN);
    }

    @Test
    void showsAnInstanceWithoutOrigin() {
        Registration own = registered(PLAIN).registration().withOrigin(null);

        assertThat(
                ForeignRegistration.shown(RegisteredInstance.of(PLAIN.key(NamespaceName.DEFAULT), own, Instant.EPOCH)))
                .isEqualTo(PLAIN);
    }

    @Test
    void refusesWhatIsTooMuchOrCannotBeStored() {
        Origin origin = PLAIN.origin("consul", Map.of(), Set.of());

        assertThatThrownBy(() -> origin.withDetail("notes", "订".repeat(22_000)))
                .isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("at most 65536 bytes");
        assertThatThrownBy(() -> origin.withDetail("notes", "\ud800")).hasMessageContaining("UTF-8");
        assertThatThrownBy(
                () -> registered(new ForeignRegistration("s", "i", "h", 1, Collections.nCopies(257, ""), Map.of())))
                .hasMessageContainingAll("tags", "at most 256");
    }

    private static RegisteredInstance registered(ForeignRegistration declared) {
        return RegisteredInstance.of(declared.key(NamespaceName.DEFAULT), Origins.registration(declared),
                Instant.EPOCH);
    }
}
