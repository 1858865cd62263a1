package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.JavaProcess;
import dev.roster.test.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The Tomcat of a Spring Boot line, started from a {@code server.xml} as {@code catalina.sh} starts it. Every context serves
 * the same unpacked WAR, with a class loader of its own.
 */
final class StandaloneTomcat implements AutoCloseable {
    private final Path base;
    private final Path war;
    private final List<String> classPath = new ArrayList<>();
    private final int port = FreePorts.next();
    private final int shutdownPort = FreePorts.next();
    private @Nullable JavaProcess process;

    /** Writes Tomcat's files into a directory, whose folder {@code classes} is moved into the WAR. */
    StandaloneTomcat(BootLine line, Path base) throws IOException {
        this.base = base;
        this.war = base.resolve("war");
        Path lib = Files.createDirectories(war.resolve("WEB-INF/lib"));
        Files.move(base.resolve("classes"), war.resolve("WEB-INF/classes"));
        for (Path jar : line.jars()) {
            if (jar.getFileName().toString().matches("(tomcat-embed-(core|el)|jakarta.annotation).*")) {
                classPath.add(jar.toString());
            } else if (!jar.getFileName().toString().startsWith("tomcat-embed")) {
                Files.copy(jar, lib.resolve(jar.getFileName()));
            }
        }
        // The ordering spares Tomcat a scan of all other jars.
        Files.writeString(war.resolve("WEB-INF/web.xml"), """
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <absolute-ordering><name>spring_web</name></absolute-ordering>
                </web-app>""");
        Files.createDirectories(base.resolve("webapps"));
        Files.createDirectories(base.resolve("conf/Catalina/localhost"));
        Files.writeString(base.resolve("conf/server.xml"), """
                <Server port="%d" address="127.0.0.1" shutdown="SHUTDOWN"><Service name="Catalina">
                  <Connector protocol="AJP/1.3" address="127.0.0.1" port="%d" secretRequired="false"/>
                  <Connector address="127.0.0.1" port="%d"/>
                  <Engine name="Catalina" defaultHost="localhost" backgroundProcessorDelay="1">
                    <Host name="localhost" appBase="webapps"/>
                  </Engine>
                </Service></Server>""".formatted(shutdownPort, FreePorts.next(), port));
    }

    int port() {
        return port;
    }

    void deploy(String name) throws IOException {
        Files.writeString(war.resolve("WEB-INF/" + name + ".reload"), "");
        Path written = Files.writeString(base.resolve("context"), """
                <Context docBase="%s"><WatchedResource>WEB-INF/%s.reload</WatchedResource></Context>""".formatted(war,
                name));
        Files.move(written, descriptor(name));
    }

    void undeploy(String name) throws IOException {
        Files.delete(descriptor(name));
    }

    void reload(String name) throws IOException {
        Files.setLastModifiedTime(war.resolve("WEB-INF/" + name + ".reload"),
                FileTime.from(Instant.now().minusSeconds(3600)));
    }

    private Path descriptor(String name) {
        return base.resolve("conf/Catalina/localhost/" + name + ".xml");
    }

    void start(int java) throws IOException {
        process = JavaProcess.start(java, base,
                List.of("-Dcatalina.base=" + base, "-Duser.home=" + base, "-Duser.language=en", "-cp",
                        String.join(File.pathSeparator, classPath), "org.apache.catalina.startup.Bootstrap", "start"));
    }

    JavaProcess process() {
        return Objects.requireNonNull(process);
    }

    String output() {
        return process == null ? "" : process.output();
    }

    void stopByShutdownPort() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), shutdownPort)) {
            socket.getOutputStream().write("SHUTDOWN".getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Runs a diagnostic command such as {@code Thread.print}. */
    String jcmd(String command) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                String.valueOf(process().process().pid()), command).redirectErrorStream(true).start();
        String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(jcmd.waitFor()).as(output).isZero();
        return output;
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
