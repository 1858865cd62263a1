package dev.roster.server.lifecycle;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Excludes code that is hot only at startup from the C2 compiler (JEP 165). That code takes half of C2's time during the
 * start, which slows the main thread on one or two cores. C1 still compiles it, and C2 may inline it elsewhere.
 */
public final class CompilerDirectives {
    private static final String DIRECTIVES = """
            [{
              "match": [
                "java/util/jar/*.*",
                "jdk/internal/classfile/*.*",
                "jdk/internal/loader/*.*",
                "sun/reflect/*.*",
                "org/springframework/beans/factory/*.*",
                "org/springframework/boot/context/properties/*.*",
                "org/springframework/context/event/EventListenerMethodProcessor.*",
                "org/springframework/core/MethodIntrospector*.*",
                "org/springframework/core/annotation/*.*",
                "dev/roster/server/boot/AotBeanFactory.*"
              ],
              "c2": {"Exclude": true}
            }]
            """;

    private CompilerDirectives() {}

    /**
     * Adds the directives to this JVM, if it supports them and the directory is writable.
     *
     * @param directory for a temporary file, since the JVM reads directives only from files
     */
    public static void add(Path directory) {
        try {
            Path file = Files.createTempFile(directory, "roster-compiler-", ".json");
            try {
                Files.writeString(file, DIRECTIVES);
                ManagementFactory.getPlatformMBeanServer().invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"), "compilerDirectivesAdd",
                        new Object[]{new String[]{"\"" + file + "\""}}, new String[]{String[].class.getName()});
            } finally {
                Files.delete(file);
            }
        } catch (IOException | JMException | RuntimeException _) {
            // The start is only a little slower without them, and logging is not configured yet.
        }
    }
}
