package dev.roster.server.protocol.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.protocol.nacos.KnownNames.Change;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnownNamesTest {
    private long held;

    @Test
    void tellsTheDifferenceInPartsAndGivesItsBytesBack() {
        KnownNames names = new KnownNames(List.of("0", "gone"), bytes -> held += bytes);
        names.compareWith(IntStream.rangeClosed(0, 250).mapToObj(Integer::toString).collect(Collectors.toSet()));

        assertThat(names.takeOne()).isEqualTo(new Change("gone", false));
        assertThat(names.takeSome()).hasSize(200).allMatch(Change::added);
        assertThat(names.takeSome()).hasSize(50);
        assertThat(names.takeSome()).isEmpty();
        assertThat(held).isPositive();
        names.clear();
        assertThat(held).isZero();
    }
}
