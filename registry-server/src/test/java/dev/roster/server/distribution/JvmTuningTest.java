package dev.roster.server.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmTuningTest {
    private static final long MIB = 1 << 20;

    private final List<String> notices = new ArrayList<>();
    private AotCache cache;
    private String withCache;

    @BeforeEach
    void train(@TempDir Path home) throws IOException {
        cache = new AotCache(Files.createFile(home.resolve("roster.jar")));
        cache.replaceBy(Files.writeString(home.resolve("trained"), "classes"), Training.QUICK);
        withCache = "-XX:AOTCache=" + cache.file();
    }

    @Test
    void theCompilersOptionsFollowTheProcessors() {
        assertThat(choose(2, 512)).contains("-XX:FreqInlineSize=120", withCache);
        assertThat(choose(3, 512)).contains(withCache).noneMatch(option -> option.contains("Inline"));
    }

    @Test
    void aSmallInitialHeapIsRaisedForTheCache() {
        assertThat(choose(2, 5)).contains(withCache, "-Xms64m");
        assertThat(choose(2, 100)).contains(withCache).doesNotContain("-Xms64m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xms8m", "-Xmn300m", "-XX:InitialRAMPercentage=1", "-XX:NewRatio=1"})
    void aSmallHeapOfTheUserStaysAndTheCacheGoes(String option) {
        assertThat(choose(2, 5, option)).doesNotContain(withCache, "-Xms64m");
        assertThat(notices).singleElement().asString().contains("-Xms64m");
    }

    @Test
    void addsNoFlagThatTheUserHasSet() {
        assertThat(choose(2, 512, "-XX:-UseTransparentHugePages", "-XX:MaxInlineLevel=15", "-XX:MaxMetaspaceSize=1g"))
                .noneMatch(option -> option.matches(".*(HugePages|MaxInlineLevel).*"))
                .contains("-XX:MetaspaceSize=192m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:off", "-XX:SharedArchiveFile=own.jsa", "-XX:AOTMode=record", "-XX:AOTCache=own",
            "-XX:-UseCompactObjectHeaders"})
    void anOptionThatConflictsWithTheCacheReplacesIt(String option) {
        assertThat(choose(2, 512, option)).isNotEmpty().doesNotContain(withCache);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-javaagent:otel.jar", "-agentlib:jdwp=server=y", "-Dcom.sun.management.jmxremote.port=9"})
    void aToolIsNotStartedTwice(String option) {
        assertThat(choose(2, 512, option)).isEmpty();
    }

    @Test
    void aRestartedJvmIsNotRestartedAgain() {
        List<String> added = new ArrayList<>(choose(2, 512));
        added.add("-Droster.jvm.tuning=true");

        assertThat(choose(2, 512, added.toArray(String[]::new))).isEmpty();
    }

    @Test
    void aChangedCacheIsLeftOut() throws IOException {
        Files.writeString(cache.file(), "Classes");

        assertThat(choose(2, 512)).doesNotContain(withCache);
        assertThat(notices).singleElement().asString().contains("damaged");
    }

    @Test
    void aCacheOfOtherJarsIsLeftOutAndTrainedAgain() throws IOException {
        assertThat(cache.wasTrained(Training.QUICK)).isTrue();

        Files.setLastModifiedTime(cache.jar(), FileTime.fromMillis(0));

        assertThat(choose(2, 512)).doesNotContain(withCache);
        assertThat(cache.wasTrained(Training.QUICK)).isFalse();
    }

    private List<String> choose(int processors, long oldSpaceMib, String... options) {
        return new JvmTuning(
                Stream.concat(Stream.of("-XX:+UseCompactObjectHeaders", "-XX:Flags=jvm.flags"), Stream.of(options))
                        .toList(),
                true,
                processors, 600 * MIB, oldSpaceMib * MIB, true).choose(cache, notices::add);
    }
}
