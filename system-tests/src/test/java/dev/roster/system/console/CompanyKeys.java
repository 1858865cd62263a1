package dev.roster.system.console;

import dev.roster.api.kv.KeyOperation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.IntStream;

/** The company's keys: switches with a history, jobs with leases, more routes than a page has rows, and a value that is no text. */
final class CompanyKeys {
    private CompanyKeys() {}

    static void write(Caller admin) {
        admin.putKey("/features/checkout/one-page", "true");
        admin.putKey("/features/checkout/vouchers", "false");
        admin.putKey("/features/checkout/pay-later", "{\"enabled\": false}");
        admin.putKey("/features/checkout/pay-later", "{\"enabled\": true, \"countries\": [\"de\"]}");
        admin.putKey("/features/checkout/pay-later", "{\n  \"enabled\": true,\n  \"countries\": [\"de\", \"at\"]\n}");
        admin.putKey("/features/search/synonyms", "true");
        admin.putKey("/jobs/nightly-report/owner", "reports-1".getBytes(StandardCharsets.UTF_8), Duration.ofHours(12));
        admin.putKey("/jobs/nightly-report/progress", "412/980");
        admin.putKey("/maintenance-banner", "");
        admin.putKey("/schema/order", HexFormat.of().parseHex("0a056f7264657212040802100c1a0269640000ff"), null);
        admin.putKey("/schema/" + Company.LONG_NAME + "/" + Company.LONG_NAME, Company.LONG_NAME);
        admin.post("/key-transactions", Map.of("then", IntStream.range(100, 220)
                .mapToObj(shop -> KeyOperation.put("/routes/shop-" + shop, "cell-" + shop % 4)).toList()));
    }
}
