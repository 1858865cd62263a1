package dev.roster.console.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.kv.KeyTrees.KeyTreeSummary;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeysControllerTest {

    @ParameterizedTest
    @CsvSource({"0, 0, keys", "0, 3, consul", "1, 3, keys"})
    void beginsWithTheFirstTreeThatHasKeysToEdit(long own, long consul, String shown) {
        assertThat(KeysController.firstInUse(List.of(new KeyTreeSummary("keys", true, own, 0),
                new KeyTreeSummary("etcd-v2", false, 5, 0), new KeyTreeSummary("consul", true, consul, 0))))
                .isEqualTo(shown);
    }
}
