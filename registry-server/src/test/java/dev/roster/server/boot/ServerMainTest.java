package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What the server does to its process, seen in a JVM of its own whose start fails early. */
@Execution(ExecutionMode.CONCURRENT)
class ServerMainTest {

    private static final String MISSING_FILE = "--spring.config.import=file:missing.yaml";

    @TempDir
    Path directory;

    /**
     * Runs the server beside a thread that never ends, as a library may leave one, and prints the DNS cache times at
     * the exit.
     */
    static final class WithLeftoverThread {

        public static void main(String[] arguments) {
            Thread.ofPlatform().daemon(false).start(() -> {
                while (true) {
                    LockSupport.park();
                }
            });
            Runtime.getRuntime().addShutdownHook(new Thread(
                    () -> System.out.println("DNS cache: " + policy("get") + ", " + policy("getNegative") + ".")));
            ServerMain.main(arguments);
        }

        /** Returns what the JVM goes by, which the properties do not show if they were set too late. */
        private static Object policy(String method) {
            try {
                return Class.forName("sun.net.InetAddressCachePolicy").getMethod(method).invoke(null);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Test
    void aServerShortensTheDnsCacheAndExitsWhenItsStartFails() throws Exception {
        assertThat(failedStart(List.of(), MISSING_FILE)).contains("missing.yaml", "DNS cache: 2, 2.")
                .doesNotContain("\tat ");
    }

    @Test
    void anAgentExitsWhenItsStartFails() throws Exception {
        assertThat(failedStart(List.of(), "agent", MISSING_FILE)).contains("missing.yaml");
    }

    @Test
    void theOperatorsDnsCacheTimesAreKept() throws Exception {
        Path security = Files.writeString(directory.resolve("java.security"), "networkaddress.cache.ttl=60");

        assertThat(failedStart(List.of("-Djava.security.properties=" + security, "-Dsun.net.inetaddr.negative.ttl=7"),
                MISSING_FILE)).contains("DNS cache: 60, 7.");
    }

    private String failedStart(List<String> options, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", System.getProperty("java.class.path")));
        command.add("--add-exports=java.base/sun.net=ALL-UNNAMED");
        command.addAll(options);
        command.add(WithLeftoverThread.class.getName());
        command.addAll(List.of(arguments));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("the process has ended").isTrue();
            assertThat(process.exitValue()).isEqualTo(1);
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
