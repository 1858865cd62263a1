package dev.roster.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecodedRecordsTest {
    private final List<KeyValue> decoded = new ArrayList<>();
    private final DecodedRecords<KeyValue> records = new DecodedRecords<>(stored -> {
        decoded.add(stored);
        return stored;
    });

    @Test
    void decodesAnUnchangedRecordOnce() {
        records.decode(stored("user", 10, 1));
        records.decode(stored("user", 10, 1));

        assertThat(decoded).hasSize(1);
    }

    @Test
    void decodesAgainIfTheValueOrTheRevisionDiffers() {
        for (KeyValue version : List.of(stored("user", 10, 1), stored("user", 11, 1), stored("user", 11, 2),
                stored("user", 10, 1))) {
            assertThat(records.decode(version)).isEqualTo(version);
        }
    }

    @Test
    void distinguishesKeysThatShareASlot() {
        for (int i = 0; i <= DecodedRecords.SLOTS; i++) {
            KeyValue one = stored("user-" + i, 10, 1);
            assertThat(records.decode(one)).isEqualTo(one);
        }
    }

    @Test
    void doesNotKeepLargeRecords() {
        KeyValue large = stored("token", DecodedRecords.MAX_BYTES + 1, 1);

        records.decode(large);
        records.decode(large);

        assertThat(decoded).hasSize(2);
    }

    private static KeyValue stored(String key, int bytes, long revision) {
        return new KeyValue(Key.of(key), Value.of(new byte[bytes]), new Revision(revision), new Revision(revision), 1,
                LeaseId.NONE);
    }
}
