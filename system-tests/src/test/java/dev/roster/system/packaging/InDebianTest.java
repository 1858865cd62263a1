package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code .ci/in-debian} mounts. The stand-in of Docker starts nothing: it lists the regular files of the volumes. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU tar")
class InDebianTest {

    @Test
    void mountsMicromambaAndJdksThatHoldTheirTrustedCas(@TempDir Path folder) throws Exception {
        Program.copyFromProject(folder, List.of(".ci/in-debian"));
        Path jdk = folder.resolve("jdk");
        Files.createSymbolicLink(Files.createDirectories(jdk.resolve("lib/security")).resolve("cacerts"),
                Files.writeString(folder.resolve("cacerts-in-etc"), "CAs"));
        Files.createSymbolicLink(jdk.resolve("lib/src.zip"), folder.resolve("not-installed"));
        Path tools = Files.createDirectory(folder.resolve("tools"));
        for (String tool : List.of("docker", "micromamba")) {
            assertThat(Files.writeString(tools.resolve(tool), """
                    #!/bin/sh
                    for argument in "$@"; do
                      case $argument in
                        *:ro) volume=${argument%:ro} && find "${volume%:*}" -type f -printf "${volume#*:} %P\\n" ;;
                      esac
                    done
                    exit 3
                    """).toFile().setExecutable(true)).isTrue();
        }

        String output = Program.start(folder,
                Map.of("PATH", tools + ":" + System.getenv("PATH"), "HOME", folder.toString(), "JAVA_17_HOME",
                        jdk.toString(), "JAVA_25_HOME", jdk.toString()),
                folder.resolve(".ci/in-debian"), "core").end(3);

        assertThat(output).contains("/usr/lib/jvm/17 lib/security/cacerts", "/usr/lib/jvm/25 lib/security/cacerts",
                "/usr/local/bin/micromamba");
    }
}
