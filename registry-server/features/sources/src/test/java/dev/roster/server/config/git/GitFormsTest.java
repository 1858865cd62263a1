package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.store.Value;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is accepted, what files are called, and what is stored. Nothing here is fetched. */
class GitFormsTest {
    private static final GitLocation LOCATION = new GitLocation("git@host:c", "main", "f",
            List.of("{application}", "shared"));

    @ParameterizedTest
    @ValueSource(strings = {"", "config.git", "file:///config.git", "git://host/c", "https://user:word@host/c",
            "https://word@host/c", "https://host",
            "https://host:99999/c", "https://host/a/../c", "https://host/a/%2E./c", "https://host/c?x", "ssh://host/c",
            "git@host:-c"})
    void refusesOtherUrlsAndRepeatsNoCredentials(String url) {
        assertThatThrownBy(() -> new GitLocation(url, "main", "", List.of())).isInstanceOfSatisfying(
                InvalidArgumentException.class,
                refusal -> assertThat(refusal.field() + " " + refusal.value()).startsWith("url")
                        .doesNotContain("word"));
    }

    @Test
    void givesANameToTheDocumentThatConfigServerPrefers() {
        Map<String, String> expected = Map.of("application.yml", "application.yml", "shared/application.yml",
                "application",
                "orders.properties", "orders.properties", "orders/application.yml", "orders.application.yml",
                "orders/orders.yml", "orders",
                "stock.yaml", "stock.yaml", "stock.yml", "stock", "a/b/mail.yml", "a.b.mail.yml");

        assertThat(new Layout(LOCATION).of(expected.keySet())).hasSameSizeAs(expected)
                .allSatisfy((path, slot) -> assertThat(slot.item().value()).isEqualTo(expected.get(path)));
    }

    @Test
    void findsFlagSetsInYamlWhereItFindsThoseInJson() {
        Map<String, String> expected = Map.of("orders/roster.flags.orders.yaml", "roster.flags.orders YAML",
                "roster.flags.a.yml", "roster.flags.a YAML", "roster.flags.b.json", "roster.flags.b JSON",
                "a/roster.flags.b.yml", "a.roster.flags.b.yml YAML");

        assertThat(new Layout(LOCATION).of(expected.keySet())).allSatisfy(
                (path, slot) -> assertThat(slot.item().value() + " " + slot.format()).isEqualTo(expected.get(path)));
    }

    @Test
    void givesEveryFileANameOfItsOwn() {
        List<String> paths = List.of("a/b", "a.b", "a.b.yml", "订单.yml", "库存.yml", "_", "x".repeat(300),
                "x".repeat(301));

        Map<String, Slot> slots = new Layout(LOCATION).of(paths);

        assertThat(slots.values()).extracting(Slot::item).hasSameSizeAs(paths).doesNotHaveDuplicates();
        assertThat(new Layout(LOCATION).of(paths.reversed())).isEqualTo(slots);
    }

    @Test
    void readsAndWritesTheFirstVersionOfEachRecord() {
        Instant at = Instant.parse("2026-11-21T09:00:00Z");
        Commit commit = new Commit("9f", "team", "why");
        List<FileWarning> remarks = List.of(new FileWarning("a.yml", 2, 3, "odd"));

        assertStored(new Fetch(at, 9, new Failure(Cause.REFUSED, commit, "broken", remarks)), Fetch::toValue,
                Fetch::read, "AaD2irANABIBB1JFRlVTRUQBAjlmBHRlYW0Dd2h5BmJyb2tlbgEFYS55bWwEBgNvZGQ=");
        assertStored(new TrackedFile(new ItemName("a"), "e6"), TrackedFile::toValue, TrackedFile::read, "AQFhAmU2");
        assertStored("a/b", TrackedFile::pathValue, TrackedFile::readPath, "AQNhL2I=");
        assertStored(new GitCredentials("p", "k", "w"), one -> Value.of(Base64.getEncoder().encode(one.toBytes())),
                value -> GitCredentials.read(Base64.getDecoder().decode(value.utf8())), "QVFGd0FXc0Jkdz09");
    }

    @Test
    void givesUpOnAFolderThatMakesASearchPathBacktrack() {
        String path = "a".repeat(400) + "/orders.yml";
        Layout layout = new Layout(new GitLocation("git@host:c", "main", "", List.of("*a*a*a*a*a*a*b")));

        assertThat(layout.of(List.of(path)).get(path).isDocument()).isFalse();
    }

    private static <T> void assertStored(T record, Function<T, Value> write, Function<Value, T> read, String golden) {
        Value stored = Value.of(Base64.getDecoder().decode(golden));
        assertThat(write.apply(record)).isEqualTo(stored);
        assertThat(read.apply(stored)).isEqualTo(record);
    }
}
