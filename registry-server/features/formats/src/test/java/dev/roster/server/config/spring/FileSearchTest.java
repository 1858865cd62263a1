package dev.roster.server.config.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.spring.FileSearch.UnusableFilesException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FileSearchTest {
    private static final List<String> FOLDERS = List.of("", "team/");
    private static final List<String> PROFILES = List.of("default", "dev", "eu");

    private final Map<String, String> files = new HashMap<>();
    private final FileSearch.Tree tree = new FileSearch.Tree() {
        @Override
        public List<String> extensions() {
            return List.of(".yaml", ".yml");
        }

        @Override
        public Optional<String> find(String path) {
            return Optional.of(path).filter(files::containsKey);
        }

        @Override
        public List<SpringDocument> load(String path) {
            return SpringDocuments.load(DocumentFormat.YAML, files.getOrDefault(path, "")).documents();
        }
    };

    @Test
    void takesOfPlainFilesWhatBootWouldTake() throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        for (int round = 0; round < Integer.getInteger("roster.search.rounds", 10); round++) {
            files.clear();
            for (int i = 0; i < 10; i++) {
                files.put(
                        any(random, FOLDERS) + any(random, List.of("application", "orders"))
                                + any(random, List.of("", "-default", "-dev", "-eu"))
                                + any(random, tree.extensions()),
                        "spring.main.banner-mode: log\n---\nspring.config.activate.on-profile: "
                                + any(random, PROFILES));
            }
            List<String> names = List.of("application", "orders", any(random, List.of("stock", "orders-dev")));
            List<String> profiles = Stream.generate(() -> any(random, PROFILES)).limit(random.nextInt(1, 4)).toList();

            assertThat(new FileSearch(tree, FOLDERS, names, profiles).run()).as("-Dseed=%s", seed)
                    .isEqualTo(new FileSearch(tree, FOLDERS, names, profiles).askBoot());
        }
    }

    @Test
    void boundsDocumentsAndPaths() {
        files.put("orders.yml", "---\na: 1\n".repeat(301));

        assertThatThrownBy(new FileSearch(tree, FOLDERS, List.of("orders"), PROFILES)::run)
                .isInstanceOf(UnusableFilesException.class)
                .hasMessageContaining("more than 300 documents");
        assertThatThrownBy(new FileSearch(tree, Collections.nCopies(10_000, "team/"), List.of("stock"), PROFILES)::run)
                .hasMessageContaining("more than 50000 paths");
    }

    private static String any(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
