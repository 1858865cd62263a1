package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No command that {@code etcdctl help} lists for version 3 is without a test. */
@BesideEtcd
@Tag("compat")
class EveryCommandIT {

    private static final Path SOURCES = Path.of("src/test/java/dev/roster/system/etcd");
    private static final Pattern LISTED = Pattern.compile("(?m)^\t([a-z][a-z -]*)\t");

    /** These ask no server; {@code migrate} works on the files of a stopped etcd. */
    private static final String OFFLINE = "completion .*|help|version|migrate";

    @Test
    void hasATestForEveryCommandThatAsksAServer(SideBySide both) throws IOException {
        List<String> commands = LISTED.matcher(both.roster().ctl("help").out()).results().map(found -> found.group(1))
                .filter(command -> !command.matches(OFFLINE)).toList();
        String tests = testsOfVersion3();

        assertThat(commands).contains("put", "lease keep-alive")
                .filteredOn(command -> !Pattern.compile("\" ?" + command + "[ \"]").matcher(tests).find())
                .as("commands with which no line in a class Etcdctl*IT begins").isEmpty();
    }

    private static String testsOfVersion3() throws IOException {
        StringBuilder tests = new StringBuilder();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(SOURCES, "Etcdctl*IT.java")) {
            for (Path file : files) {
                if (!file.getFileName().toString().contains("V2")) {
                    tests.append(Files.readString(file));
                }
            }
        }
        return tests.toString();
    }
}
