package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.system.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/** The program {@code nacos/NacosUser.java} with several lines of nacos-client, each in a process of its own. */
final class NacosUsers implements AutoCloseable {

    private static final String NEWEST = "3.2";
    private static final int EVENTS = Integer.getInteger("roster.nacos.events", 5);

    /** The client sends the same request five times a second at most, which would be all that is measured. */
    private static final String NO_THROTTLE = "-DlimitTime=10000";

    private final Members members;
    private final Map<String, JavaProcess> running = new LinkedHashMap<>();
    private int round;

    NacosUsers(Members members) {
        this.members = members;
    }

    /** Starts them. Returns before they are connected. */
    void start(Path directory, String... lines) throws IOException {
        Path classes = Files.createDirectories(directory.resolve("nacos-classes"));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", jars(NEWEST), "-d",
                classes.toString(), "nacos/NacosUser.java")).isZero();
        String token = members.cluster().client().security().issueToken(new TokenRequest("nacos", Role.EDITOR, null))
                .secret();
        String servers = members.nacosPorts().stream().map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        for (String line : lines) {
            Path home = Files.createDirectories(directory.resolve("nacos-user-" + line));
            running.put(line,
                    JavaProcess.start(Runtime.version().feature(), home,
                            List.of("-Xmx128m", NO_THROTTLE, "-Duser.home=" + home,
                                    "-Dcom.alibaba.nacos.client.naming.local.ip=127.0.0.1",
                                    "-Dcom.alibaba.nacos.client.local.ip=127.0.0.1",
                                    "-cp", classes + File.pathSeparator + jars(line), "NacosUser", line, servers, token,
                                    Integer.toString(EVENTS))));
        }
    }

    /** Has one after the other make all calls, and prints how long its events took. */
    void assertAllCallsWork() throws IOException {
        String done = "round " + ++round + " done";
        for (Map.Entry<String, JavaProcess> one : running.entrySet()) {
            JavaProcess user = one.getValue();
            assertThat(user.process().isAlive()).as(user::output).isTrue();
            user.process().outputWriter().append(round + "\n").flush();
            await().atMost(AllClientsIT.PATIENCE)
                    .until(() -> user.output().contains(done) || !user.process().isAlive());
            String output = user.output();
            assertThat(output).as("nacos-client %s", one.getKey()).contains(done);
            System.out.println("nacos-client " + one.getKey() + ", " + output.substring(output.indexOf(done)).strip()
                    + "; calls repeated so far: "
                    + output.lines().filter(line -> line.startsWith("again")).count());
        }
    }

    /** Kills each. A client 1.x has no connection, so its instance goes when its beats are missed. */
    void assertInstancesGoWithThem() {
        running.forEach((line, user) -> {
            awaitRegistered(line, true);
            long killed = System.nanoTime();
            user.close();
            awaitRegistered(line, false);
            System.out.println("nacos-client " + line + ": instance gone after "
                    + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killed) + " ms");
        });
    }

    @Override
    public void close() {
        running.values().forEach(JavaProcess::close);
    }

    private void awaitRegistered(String line, boolean wanted) {
        await("the instance of nacos-client " + line).atMost(AllClientsIT.PATIENCE).pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> members.cluster().client().registry().find("nacos-" + line).isPresent() == wanted);
    }

    private static String jars(String line) throws IOException {
        return Files.readString(Path.of("nacos/nacos-" + line, "target/class-path"));
    }
}
