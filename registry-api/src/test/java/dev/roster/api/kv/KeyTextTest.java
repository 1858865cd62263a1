package dev.roster.api.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyTextTest {

    @Test
    void spellsOrdinaryKeysAsTheyAre() {
        for (String key : List.of("", "/a//../b c%2F$1", "größe/订单/😀", "C:\\dir\\xy\\x4")) {
            assertThat(KeyText.of(key.getBytes(StandardCharsets.UTF_8))).isEqualTo(key);
            assertThat(KeyText.bytes(key)).asString(StandardCharsets.UTF_8).isEqualTo(key);
        }
    }

    @Test
    void escapesWhatIsNoTextOrLooksLikeAnEscape() {
        assertThat(KeyText.of(HexFormat.of().parseHex("6100ff0aefbfbdc3")))
                .isEqualTo("a\\x00\\xff\\x0a\\xef\\xbf\\xbd\\xc3");
        assertThat(KeyText.of("\\x41".getBytes(StandardCharsets.UTF_8))).isEqualTo("\\x5cx41");
    }

    @Test
    void givesEveryKeyBack() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        byte[] awkward = HexFormat.of().parseHex("5c5c787841660024c3a4efbfbdeda0f09f80");

        for (int i = 0; i < 10_000; i++) {
            byte[] key = new byte[random.nextInt(12)];
            for (int at = 0; at < key.length; at++) {
                key[at] = awkward[random.nextInt(awkward.length)];
            }
            assertThat(KeyText.bytes(KeyText.of(key))).as("seed %d", seed).isEqualTo(key);
        }
    }
}
