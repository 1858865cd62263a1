package dev.roster.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    /** Independent draws of this many would share about 20. */
    private static List<String> draw() {
        return Stream.generate(FreePorts::next).limit(500).map(String::valueOf).toList();
    }

    public static void main(String[] args) {
        draw().forEach(System.out::println);
    }

    @Test
    void anotherJvmGetsNoneOfThePortsThatThisOneHasDrawn() throws IOException {
        List<String> own = draw();

        Process other = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), FreePortsTest.class.getName()).start();

        assertThat(other.inputReader().lines()).hasSameSizeAs(own).doesNotContainAnyElementsOf(own);
    }
}
