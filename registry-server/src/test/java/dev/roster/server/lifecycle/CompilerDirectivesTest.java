package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerDirectivesTest {
    private static final String EXCLUDED = "org/springframework/core/annotation/";

    @TempDir
    Path directory;

    @AfterEach
    void clear() throws JMException {
        command("compilerDirectivesClear");
    }

    @Test
    void areAcceptedByTheJvmAndLeaveNoFile() throws IOException, JMException {
        Path temporary = Files.createDirectory(directory.resolve("with a space"));

        CompilerDirectives.add(temporary);

        assertThat(command("compilerDirectivesPrint")).containsSubsequence(EXCLUDED, "c1 directives", "Exclude:false",
                "c2 directives", "Exclude:true");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void areSkippedWithoutAWritableDirectory() throws JMException {
        CompilerDirectives.add(directory.resolve("missing"));

        assertThat(command("compilerDirectivesPrint")).doesNotContain(EXCLUDED);
    }

    private static String command(String name) throws JMException {
        return (String) ManagementFactory.getPlatformMBeanServer()
                .invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), name, null, null);
    }
}
