package dev.roster.system.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The image that ours is made of is the same for everybody who builds it. */
class BaseImageTest {

    @Test
    void isNamedByItsDigestEverywhere() throws IOException {
        assertThat(found("Dockerfile", "(?m)^ARG JDK=(\\S+)$"))
                .matches("eclipse-temurin:25\\.[^@]+-jdk[^@]*@sha256:[0-9a-f]{64}");
        assertThat(found("Dockerfile", "(?m)^ARG BASE=(.*)$")).as("another base").isEmpty();
        assertThat(found("compose.yaml", "BASE: \\$\\{ROSTER_BASE:-([^}]*)}")).isEmpty();
    }

    private static String found(String file, String pattern) throws IOException {
        var text = Files.readString(Docker.PROJECT.resolve("docker").resolve(file));
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).findFirst().orElseThrow();
    }
}
