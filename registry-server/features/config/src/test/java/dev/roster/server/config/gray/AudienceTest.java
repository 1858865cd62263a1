package dev.roster.server.config.gray;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AudienceTest {
    private static final ItemKey ITEM = new ItemKey(NamespaceName.DEFAULT, new ItemName("application"));
    private static final Audience NOBODY = new Audience("g", 0, Set.of(), 0, 0);

    @ParameterizedTest
    @CsvSource({"1, 10, 1", "2, 1, 1", "2, 99, 1", "10, 25, 3", "10, 100, 10"})
    void selectsAtLeastOneAndSparesOne(int instances, int share, int selected) {
        assertThat(selected(share, clients("orders", instances))).hasSize(selected);
    }

    @Test
    void aSharedItemIsTriedInEachApplicationThatHasAnInstanceToSpare() {
        assertThat(selected(10, Stream.of(clients("a", 2), clients("b", 20), clients("single", 1)).flatMap(one -> one)))
                .extracting(Adoption.Client::application).containsExactly("a", "b", "b");
    }

    @Test
    void manyInstancesAreSelectedByAHash() {
        assertThat(selected(10, clients("orders", 1000))).hasSizeBetween(70, 130);
    }

    @Test
    void readsAndWritesFormat2() {
        GrayRelease release = new GrayRelease(ITEM, 2, 1, 1, GrayRelease.Status.RUNNING, "a", Instant.EPOCH, 1,
                Instant.EPOCH,
                new GrayRelease.GrayPlan(
                        List.of(new GrayStep(Set.of(), List.of(), Map.of(), 10, Duration.ofSeconds(5))), true, 1, 0, 0),
                List.of(), new Audience("g", 1, Set.of("c"), 10, 3));
        Value sample = Value.of(HexFormat.of()
                .parseHex("020402020752554e4e494e47016100000200000102000001000000140a00000167010101630a06"));

        assertThat(GrayRecord.write(release)).isEqualTo(sample);
        assertThat(GrayRecord.read(ITEM,
                new KeyValue(GrayMark.of(ITEM), sample, Revision.ZERO, Revision.ZERO, 1, LeaseId.NONE)))
                .isEqualTo(release);
    }

    private static Stream<Adoption.Client> clients(String application, int count) {
        return IntStream.range(0, count).mapToObj(i -> new Adoption.Client(new ClientName(application + i), application,
                new ItemReport(ITEM.name(), 1, 1, List.of()), Instant.EPOCH));
    }

    private static List<Adoption.Client> selected(int share, Stream<Adoption.Client> clients) {
        List<Adoption.Client> all = clients.toList();
        Audience audience = NOBODY.widened(1, share, List.of(new Audience.Candidates(all, Set.of(), false, false)));
        return all.stream().filter(one -> audience.includes(one.client().value())).toList();
    }
}
