package dev.roster.server.store.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommittedTermsTest {

    private static final String FORMAT_1 = "01020202c60104c801c80100000000e5ebbbcd";

    private static final String FORMAT_2 = "02020202c6010004c801c801d00f00000000d5d4e821";

    @Test
    void historiesAgreeWhenOneContinuesTheOtherOrKnowsLess() {
        CommittedTerms ours = terms(1, 1, 99, 1, 100, 2, 575, 2);

        assertThat(ours.contradictionBy(terms(1, 1, 99, 1, 100, 2, 600, 2, 601, 4))).isZero();
        assertThat(ours.contradictionBy(terms(300, 2))).isZero();
        assertThat(ours.contradictionBy(terms())).isZero();
    }

    @Test
    void aHistoryThatForkedIsFoundEvenIfItReusesATerm() {
        CommittedTerms ours = terms(1, 1, 99, 1, 100, 2, 575, 2);

        assertThat(ours.contradictionBy(terms(68, 1, 69, 2, 9_000, 2))).isEqualTo(99);
        assertThat(ours.contradictionBy(terms(200, 3))).isEqualTo(575);
        assertThat(ours.contradictionBy(terms(1, 1, 150, 1))).isEqualTo(100);
    }

    @Test
    void anotherElectionAtTheSameEntryIsFoundInFormat2() {
        CommittedTerms ours = elected(1_000);

        assertThat(HexFormat.of().formatHex(ours.encode())).isEqualTo(FORMAT_2);
        assertThat(ours.contradictionBy(CommittedTerms.decode(HexFormat.of().parseHex(FORMAT_2)))).isZero();
        assertThat(ours.contradictionBy(terms(100, 2))).isZero();
        assertThat(ours.contradictionBy(CommittedTerms.decode(elected(2_000).encode()))).isEqualTo(100);
    }

    private static CommittedTerms elected(long time) {
        CommittedTerms terms = terms(1, 1, 99, 1, 100, 2);
        terms.add(100, 2, time);
        return terms;
    }

    @Test
    void readsFormat1AndIgnoresADamagedFile(@TempDir Path directory) throws IOException {
        byte[] sample = HexFormat.of().parseHex(FORMAT_1);
        Path file = Files.write(directory.resolve("terms"), sample);
        assertThat(CommittedTerms.read(file).contradictionBy(terms(69, 2))).isEqualTo(99);

        sample[4] ^= 1;
        assertThat(CommittedTerms.read(Files.write(file, sample)).encode()).isEqualTo(terms().encode());
    }

    private static CommittedTerms terms(long... indexesAndTerms) {
        CommittedTerms terms = new CommittedTerms();
        for (int i = 0; i < indexesAndTerms.length; i += 2) {
            terms.add(indexesAndTerms[i], indexesAndTerms[i + 1]);
        }
        return terms;
    }
}
