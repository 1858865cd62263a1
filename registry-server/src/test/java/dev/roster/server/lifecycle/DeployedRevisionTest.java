package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeployedRevisionTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void runOnce() throws IOException {
        Files.createDirectory(directory.resolve(DataDirectory.LOG_FOLDER));
        assertThat(admits("one", 3, 3)).isTrue();
    }

    @Test
    void waitsInANewRevisionUntilAnotherMemberMayGo() throws IOException {
        try (DataDirectory data = DataDirectory.open(directory)) {
            DeployedRevision deployed = new DeployedRevision(data, "two");

            assertThat(deployed.admits(cluster(3, 2))).isFalse();
            assertThat(deployed.admits(cluster(3, 3))).isTrue();
            assertThat(deployed.admits(cluster(3, 2))).as("once done, it stays ready").isTrue();
        }
        assertThat(admits("two", 3, 2)).as("a restart within the revision").isTrue();
    }

    @Test
    void waitsAgainWhenItStoppedBeforeItWasReady() throws IOException {
        assertThat(admits("two", 3, 2)).isFalse();

        assertThat(admits("two", 3, 2)).isFalse();
        assertThat(admits("one", 3, 2)).as("the upgrade was taken back").isTrue();
    }

    @Test
    void aNewMemberIsReadyAsSoonAsItCanServe() throws IOException {
        Files.delete(directory.resolve(DataDirectory.LOG_FOLDER));
        Files.delete(directory.resolve(DeployedRevision.FILE));

        assertThat(admits("two", 3, 2)).isTrue();
    }

    @Test
    void aNewMemberIsNotReadyBeforeItHasAVote() throws IOException {
        ClusterState learning = new ClusterState(null, "new", "old", 1, 7, List.of(
                new ClusterMember("new", "h:1", false, true, null, null),
                new ClusterMember("old", "h:2", true, true, null, null)), 1, true);

        try (DataDirectory data = DataDirectory.open(directory.resolve("new"))) {
            assertThat(new DeployedRevision(data, "one").admits(learning)).isFalse();
            assertThat(new DeployedRevision(data, null).admits(learning)).isTrue();
        }
    }

    @Test
    void saysNothingWithoutARevision() throws IOException {
        assertThat(admits(null, 3, 2)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "2, 2, false", "3, 3, true", "3, 2, false", "5, 4, true", "5, 3, false", "7, 5, true"})
    void aMemberCanBeSparedWhenTheRestIsAMajority(int voters, int reachable, boolean expected) {
        assertThat(cluster(voters, reachable).canSpareAMember()).isEqualTo(expected);
    }

    private boolean admits(@Nullable String revision, int voters, int reachable) throws IOException {
        try (DataDirectory data = DataDirectory.open(directory)) {
            return new DeployedRevision(data, revision).admits(cluster(voters, reachable));
        }
    }

    private static ClusterState cluster(int voters, int reachable) {
        return new ClusterState(null, "member-0", "member-1", 1, 7, IntStream.range(0, voters)
                .mapToObj(i -> new ClusterMember("member-" + i, "h:" + i, true, i < reachable, null, null)).toList(), 1,
                true);
    }
}
