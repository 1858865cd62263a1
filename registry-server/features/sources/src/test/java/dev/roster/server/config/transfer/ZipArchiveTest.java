package dev.roster.server.config.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives of strangers: what is good is read, what could do harm is refused by the name of its entry. */
class ZipArchiveTest {
    private static final byte[] GOOD = Zips.of("a/b.yaml", "x: 1\n".repeat(100).getBytes(StandardCharsets.UTF_8));
    private static final int MOST = 1000;

    private static List<ArchiveEntry> entries(byte[] zip) {
        return ZipArchive.read(zip, null).entries();
    }

    private static void read(byte[] zip) {
        entries(zip).forEach(entry -> entry.content().read(MOST));
    }

    /** Requires that the first entry alone is refused. */
    private static void finds(byte[] zip, String problem) {
        ArchiveEntry entry = entries(zip).getFirst();
        if (entry.flaw() == null) {
            assertThatThrownBy(() -> entry.content().read(MOST)).isInstanceOf(MalformedEntryException.class)
                    .hasMessageContaining(problem);
        } else {
            assertThat(entry.flaw().problem()).contains(problem);
        }
    }

    private static void refuses(byte[] zip, String message) {
        assertThatThrownBy(() -> read(zip)).isInstanceOf(UnusableArchiveException.class).hasMessageContaining(message);
    }

    @Test
    void readsFilesInTheirOrder() throws Exception {
        Map<String, String> files = new LinkedHashMap<>();
        files.put("b.yaml", "");
        files.put("dir/", "");
        files.put("dir/ä.txt", "grün");

        List<ArchiveEntry> entries = entries(Zips.of(files));

        assertThat(entries).extracting(ArchiveEntry::path).containsExactly("b.yaml", "dir/ä.txt");
        assertThat(entries.getLast().text(MOST, null).text()).isEqualTo("grün");
        assertThat(entries(Zips.of(Map.of()))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/etc/passwd", "../a.yaml", "a/../../b.yaml", "a/./b.yaml", "C:/a.yaml", "c:a.yaml",
            "a//b.yaml", "..\\a.yaml", "C:\\a.yaml", "..", "a/..", "a\u0000b.yaml", "a\nb.yaml"})
    void findsPathsThatLeadElsewhere(String path) {
        assertThat(entries(Zips.of(path, new byte[1]))).singleElement().satisfies(entry -> {
            assertThat(entry.place()).isEqualTo(path.replace('\\', '/').replaceAll("\\p{Cntrl}", "?"));
            assertThat(entry.flaw()).isNotNull();
        });
    }

    @Test
    void findsPathsThatAreTooLong() {
        finds(Zips.of("a/".repeat(600) + "b", new byte[1]), "more than 1024 bytes");
    }

    @Test
    void readsBackslashesAsProgramsForWindowsMeanThem() {
        assertThat(entries(Zips.of("a\\b.yaml", new byte[1]))).singleElement()
                .satisfies(entry -> assertThat(entry.path()).isEqualTo("a/b.yaml"));
    }

    @Test
    void findsLinks() {
        finds(Zips.withLink(GOOD), "is a symbolic link");
    }

    @Test
    void findsAPathTwice() {
        assertThat(entries(Zips.withEntryTwice(GOOD))).hasSize(2)
                .allSatisfy(entry -> assertThat(entry.flaw().problem()).isEqualTo("is in the archive twice"));
    }

    @Test
    void findsEncryptedEntriesAndOtherMethods() {
        finds(Zips.withCentral(GOOD, 8, 0x0801), "is encrypted");
        finds(Zips.withCentral(GOOD, 10, 12), "is packed by method 12");
    }

    @Test
    void readsNamesInOtherCodePages() {
        byte[] zip = Zips.inCodePage(Charset.forName("GBK"), files("\u8bf4\u660e.txt", "hi"));

        assertThat(entries(zip)).singleElement()
                .satisfies(entry -> assertThat(entry.path()).isEqualTo("\u2566\u2561\u251c\u2248.txt"));
        assertThat(ZipArchive.read(zip, Charset.forName("GBK")).entries()).singleElement()
                .satisfies(entry -> assertThat(entry.path()).isEqualTo("\u8bf4\u660e.txt"));
        assertThat(entries(Zips.withUnicodePath("\u8bf4\u660e.txt", Charset.forName("GBK")))).singleElement()
                .satisfies(entry -> assertThat(entry.path()).isEqualTo("\u8bf4\u660e.txt"));
    }

    private static Map<String, String> files(String path, String content) {
        return Map.of(path, content);
    }

    @Test
    void findsLargeEntriesBeforeTheyAreUnpacked() {
        finds(Zips.of("bomb.yaml", new byte[MOST + 1]), "has 1001 bytes, expected at most 1000");
    }

    @Test
    void findsEntriesThatUnpackToMoreOrLessThanTheyDeclare() {
        finds(Zips.withCentral(GOOD, 24, 400), "has another size than it declares");
        finds(Zips.withCentral(GOOD, 24, 600), "has another size than it declares");
    }

    @Test
    void refusesArchivesThatUnpackToTooMuch() {
        Map<String, String> files = new LinkedHashMap<>();
        String megabyte = "x".repeat(1024 * 1024);
        for (int i = 0; i < 65; i++) {
            files.put("f" + i, megabyte);
        }
        byte[] bomb = Zips.of(files);

        assertThat(bomb.length).isLessThan(200_000);
        assertThatThrownBy(() -> entries(bomb).forEach(entry -> entry.content().read(1024 * 1024)))
                .isInstanceOf(UnusableArchiveException.class)
                .hasMessageContaining("unpacks to more than 67108864 bytes");
    }

    @Test
    void refusesTooManyEntries() {
        Map<String, String> files = new LinkedHashMap<>();
        for (int i = 0; i <= ImportLimits.MAX_ENTRIES; i++) {
            files.put("f" + i, "");
        }

        refuses(Zips.of(files), "has 20001 entries, expected at most 20000");
    }

    @Test
    void refusesWhatIsNoZip() {
        refuses(new byte[0], "is not a zip file");
        refuses("a: 1\n".getBytes(StandardCharsets.UTF_8), "is not a zip file");
        for (int length = 0; length < GOOD.length; length++) {
            byte[] cut = Arrays.copyOf(GOOD, length);
            assertThatThrownBy(() -> read(cut)).as("cut at %d", length).isInstanceOfAny(UnusableArchiveException.class,
                    MalformedEntryException.class);
        }
    }

    @Test
    void neverFailsInAnotherWay() {
        SplittableRandom random = new SplittableRandom(20261121);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = GOOD.clone();
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            try {
                read(damaged);
            } catch (UnusableArchiveException expected) {
                assertThat(expected.report().violations()).isNotEmpty();
            } catch (MalformedEntryException expected) {
                assertThat(expected.flaw().problem()).isNotEmpty();
            }
        }
    }
}
