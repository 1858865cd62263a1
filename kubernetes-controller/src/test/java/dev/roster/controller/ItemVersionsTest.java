package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigSummary;
import dev.roster.client.PageRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ItemVersionsTest {
    private final Map<String, String> hashes = new TreeMap<>();
    private final List<String> changed = new ArrayList<>();
    private final ItemVersions versions = new ItemVersions(this::list);

    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void reportsEachChangeOfASelectedItemOnce(int otherItems) {
        IntStream.range(0, otherItems).forEach(n -> hashes.put("a" + n, "1"));
        hashes.putAll(Map.of("db", "1", "db2", "1", "file-a", "1", "file-b", "1"));
        versions.subscribe(List.of("db"), changed::add);
        assertThat(poll()).containsExactly("db");
        versions.subscribe(List.of("file-*"), changed::add);
        assertThat(poll()).containsExactly("file-a", "file-b");
        assertThat(poll()).isEmpty();

        // As after a restore, the number of the version stays.
        hashes.putAll(Map.of("db", "2", "db2", "2"));
        hashes.remove("file-b");
        assertThat(poll()).containsExactly("db", "file-b");
    }

    private List<String> poll() {
        changed.clear();
        versions.poll();
        return changed;
    }

    private Page<ConfigSummary> list(PageRequest request) {
        List<ConfigSummary> items = hashes.entrySet().stream()
                .filter(item -> item.getKey().startsWith(requireNonNullElse(request.prefix(), "")))
                .map(item -> new ConfigSummary("default", item.getKey(), ConfigFormat.TEXT, 1, item.getValue(),
                        Instant.EPOCH, "admin"))
                .limit(RosterReads.PAGE).toList();
        return new Page<>(1, items, items.size() == RosterReads.PAGE ? "more" : null);
    }
}
