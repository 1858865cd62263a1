package dev.roster.server.retirement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.security.ApplicationAccess.Held;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetiredRecordTest {
    /** Format 1. A new format gets a sample beside it. */
    private static final String SAMPLE = "0180bbef970d000365766580bbef970d0001010001026575012667726f75703a612073686f7020656469746f72206974656d732f6f776e65723a6f726465727301066f72646572730178";

    @Test
    void keepsItsStoredForm() {
        Instant noon = Instant.parse("2026-01-31T12:00:00Z");
        RetiredRecord record = new RetiredRecord(ApplicationName.parse("shop:orders"), noon, "eve", noon, true,
                new RetiredRecord.Account(false, List.of("eu")),
                List.of(Held.parse("group:a shop editor items/owner:orders")),
                List.of("orders"), Value.of("x"));
        Revision any = new Revision(1);

        assertThat(HexFormat.of().formatHex(record.put().value().toBytes())).isEqualTo(SAMPLE);
        assertThat(RetiredRecord
                .read(new KeyValue(Key.of("retired-applications/shop/orders"), record.put().value(), any, any, 1,
                        LeaseId.NONE)))
                .isEqualTo(record);
    }
}
