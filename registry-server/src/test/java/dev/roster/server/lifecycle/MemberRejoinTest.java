package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.raft.OutsiderException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberRejoinTest {

    @TempDir
    private Path data;

    private record Seat(String giveUp) implements GracefulLeave.Seat {
        @Override
        public boolean resign() {
            return true;
        }
    }

    @BeforeEach
    void hasData() throws IOException {
        write("first");
    }

    @Test
    void staysOutInThePodInWhichItWasRemoved() {
        MemberRejoin.open(data, "one").noting(new Seat("")).giveUp();

        assertThatThrownBy(() -> MemberRejoin.open(data, "one")).isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("was removed from the cluster");
        assertThat(log()).hasContent("first");
    }

    @Test
    void beginsAnewInAnotherPodAndKeepsOneCopy() throws IOException {
        MemberRejoin.open(data, "one").noting(new Seat("")).giveUp();
        MemberRejoin again = MemberRejoin.open(data, "two");
        assertThat(log()).doesNotExist();
        write("second");
        MemberRejoin.open(data, "two");
        assertThat(log()).as("a restart").hasContent("second");

        again.noting(new Seat("")).giveUp();
        MemberRejoin.open(data, "three");

        assertThat(data.resolve(MemberRejoin.SET_ASIDE).resolve("log")).hasContent("second");
        assertThat(data.toFile().list()).containsExactlyInAnyOrder(MemberRejoin.SET_ASIDE, MemberRejoin.POD);
    }

    @Test
    void beginsAnewWhenOthersSayThatItWasRemovedBeforeThisPod() {
        MemberRejoin.open(data, "one").takesPart();
        List<String> stops = new ArrayList<>();

        MemberRejoin.open(data, "two").noting((message, _) -> stops.add(message)).fatal("removed",
                new OutsiderException(true));
        MemberRejoin.open(data, "two");

        assertThat(stops).containsExactly("removed");
        assertThat(log()).doesNotExist();
    }

    @Test
    void keepsItsDataForEveryOtherReason() {
        MemberRejoin readmission = MemberRejoin.open(data, "one");
        readmission.noting(new Seat("it is needed")).giveUp();
        readmission.noting((_, _) -> {}).fatal("of another cluster", new OutsiderException(false));
        readmission.noting((_, _) -> {}).fatal("a sync failed", new IOException());

        MemberRejoin.open(data, "two");

        assertThat(log()).hasContent("first");
    }

    @Test
    void writesNothingOutsideAPod() {
        MemberRejoin.open(data, null).noting(new Seat("")).giveUp();

        assertThat(data.toFile().list()).containsExactly(DataDirectory.LOG_FOLDER);
    }

    private Path log() {
        return data.resolve(DataDirectory.LOG_FOLDER).resolve("log");
    }

    private void write(String content) throws IOException {
        Files.createDirectories(data.resolve(DataDirectory.LOG_FOLDER));
        Files.writeString(log(), content);
    }
}
