package dev.roster.server.store.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.MemberStartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberDirectoryTest {

    @TempDir
    Path temporary;

    @Test
    void isForTheOwnerOnly() throws IOException {
        Path root = temporary.resolve("data");

        MemberDirectory.open(root, "m1", DataVersion.FIRST);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root))).isEqualTo("rwx------");
    }

    @Test
    void isOpenedAgainByTheSameMember() {
        MemberDirectory.open(temporary, "m1", DataVersion.FIRST);

        MemberDirectory.open(temporary, "m1", DataVersion.FIRST);
    }

    @Test
    void refusesAnotherMember() {
        MemberDirectory.open(temporary, "m1", DataVersion.FIRST);

        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(temporary, "m2", DataVersion.FIRST))
                .withMessageContaining("member=m1").withMessageContaining("this is m2");
    }

    @Test
    void refusesANewerFormat() throws IOException {
        Files.writeString(temporary.resolve("member"), "format=2\nmember=m1\n");

        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(temporary, "m1", DataVersion.FIRST))
                .withMessageContaining("another version");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0", "format=1\n", "format=1\nmember=m", "formax=1\nmember=m1\n",
            "format=1\nmember=m\377\n"})
    void reportsADamagedFileAndLeavesItAlone(String content) throws IOException {
        MemberDirectory.open(temporary, "m1", DataVersion.FIRST);
        Path file = Files.writeString(temporary.resolve("member"), content, StandardCharsets.ISO_8859_1);

        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(temporary, "m1", DataVersion.FIRST))
                .withMessageContainingAll(file.toString(), "is damaged")
                .extracting(MemberStartException::action).isEqualTo(MemberStartException.TAKE_STATE_ANEW);
        assertThatExceptionOfType(MemberStartException.class).isThrownBy(() -> MemberDirectory.memberOf(temporary))
                .withMessageContaining("is damaged");
        assertThat(file).content(StandardCharsets.ISO_8859_1).isEqualTo(content);
    }

    @Test
    void doesNotTakeAnUnknownLayoutOfANewerVersionForDamage() throws IOException {
        Files.writeString(temporary.resolve("member"), "format=99\nname: m1");

        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(temporary, "m1", DataVersion.FIRST))
                .withMessageContaining("another version");
    }

    @Test
    void isOpenedByThoseAloneThatKnowItsData() throws IOException {
        MemberDirectory.open(temporary, "m1", new DataVersion(2)).note(new DataVersion(2));

        MemberDirectory.open(temporary, "m1", new DataVersion(3));
        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(temporary, "m1", DataVersion.FIRST))
                .withMessageEndingWith("was written by another version: [format=2, member=m1].");
        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(temporary, "m2", new DataVersion(2)))
                .withMessageContaining("this is m2");
        assertThat(Files.readString(temporary.resolve("member"))).as("what servers of d517db3 look for")
                .doesNotStartWith("format=1\n");
    }

    @Test
    void refusesAFile() throws IOException {
        Path file = Files.createFile(temporary.resolve("file"));

        assertThatExceptionOfType(MemberStartException.class)
                .isThrownBy(() -> MemberDirectory.open(file, "m1", DataVersion.FIRST));
    }
}
