package dev.roster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutPolicyTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void readsFormat1() {
        assertThat(RolloutPolicy.read(Value.of(HexFormat.of().parseHex("0101000000780002")))).isEqualTo(policy(null));
    }

    @Test
    void readsAndWritesFormat2() {
        Value sample = Value.of(HexFormat.of().parseHex("0201000000780002010a780001027570"));

        assertThat(RolloutPolicy.read(sample)).isEqualTo(policy("up", 10));
        assertThat(policy("up", 10).write()).isEqualTo(sample);
    }

    @Test
    void readsAndWritesFormat3() {
        Value sample = Value.of(HexFormat.of().parseHex("03010000007800020001027570016e"));
        RolloutPolicy policy = new RolloutPolicy(true, 0, false, false, MINUTE, List.of(), "up", "n", 1);

        assertThat(RolloutPolicy.read(sample)).isEqualTo(policy);
        assertThat(policy.write()).isEqualTo(sample);
    }

    @ParameterizedTest
    @ValueSource(strings = {"up{job='$service'}", "up{job=~'$app'}", "up{job=~'${service}'}",
            "up{instance != \"$host:80\"}"})
    void rejectsVariablesThatWouldMatchNothing(String query) {
        assertThatThrownBy(() -> policy(query)).isInstanceOf(InvalidArgumentException.class)
                .hasMessageContaining("query");
    }

    @Test
    void rejectsStepsThatDoNotRise() {
        assertThatThrownBy(() -> policy(null, 50, 10)).hasMessageContaining("rising percentages");
    }

    private static RolloutPolicy policy(String query, int... steps) {
        return new RolloutPolicy(true, 0, false, false, MINUTE,
                IntStream.of(steps).mapToObj(share -> new RolloutPolicy.Step(share, MINUTE)).toList(), query, null, 1);
    }
}
