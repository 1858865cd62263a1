package dev.roster.system.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A real directory server for {@code dc=example,dc=org}, with TLS on a loopback address. */
public abstract class DirectoryServer implements AutoCloseable {
    public static final String BASE = "dc=example,dc=org";
    public static final String PASSWORD = "Correct-horse-battery-9";
    public static final Duration PATIENCE = Duration.ofMinutes(5);

    final Path folder;
    final String host;
    private final int port;
    private final String admin;
    private List<String> serve = List.of();
    private @Nullable Process process;

    DirectoryServer(Path folder, String host, int port, String admin) {
        this.folder = folder;
        this.host = host;
        this.port = port;
        this.admin = admin;
    }

    /** Writes the configuration and an empty database, and returns the command that serves them in the foreground. */
    abstract List<String> prepare() throws IOException, InterruptedException;

    /** Adds the account that the recipe has in {@code reader-dn}. */
    abstract void addReader() throws IOException, InterruptedException;

    /** Adds a user with the common password, and returns the DN. */
    abstract String addUser(String account, String commonName, String unit) throws IOException, InterruptedException;

    /** Adds a group with members that are given by DN, and returns its DN. */
    abstract String addGroup(String name, String unit, String... members) throws IOException, InterruptedException;

    /** Gives a user, who is in one group, another account name and another DN. */
    abstract void rename(String user, String account, String group) throws IOException, InterruptedException;

    abstract void disable(String user) throws IOException, InterruptedException;

    public final void start() throws IOException, InterruptedException {
        Tools.require("ldapmodify");
        run(Tools.require("openssl").toString(), "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj",
                "/CN=directory", "-addext", "subjectAltName=IP:" + host, "-keyout", key().toString(), "-out",
                certificate().toString());
        Files.setPosixFilePermissions(key(), PosixFilePermissions.fromString("rw-------"));
        serve = prepare();
        resume();
        addReader();
    }

    /** Serves the same entries again after {@link #close}. */
    public final void resume() throws IOException {
        Path log = folder.resolve("log");
        Process started = program(serve).redirectOutput(log.toFile()).start();
        process = started;
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() -> !started.isAlive()
                || program(ldapmodify("")).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0);
        assertThat(started.isAlive()).as(Files.readString(log)).isTrue();
    }

    /** Returns settings of the manual with this server's address, certificate and password. */
    public final String fillIn(String recipe) {
        return recipe.replace("ldaps://ldap.example.org", url()).replace("…", PASSWORD)
                .replace("/etc/roster/directory-ca.crt", certificate().toString());
    }

    final String url() {
        return "ldaps://" + host + ":" + port;
    }

    public final Path certificate() {
        return folder.resolve("tls.crt");
    }

    public final Path key() {
        return folder.resolve("tls.key");
    }

    public final String add(String dn, String... attributes) throws IOException, InterruptedException {
        apply("dn: " + dn + "\nchangetype: add\n" + String.join("\n", attributes) + "\n");
        return dn;
    }

    /** Changes an attribute; the operation is {@code add}, {@code delete} or {@code replace}. */
    public final void modify(String dn, String operation, String attribute, String value)
            throws IOException, InterruptedException {
        apply("dn: %s\nchangetype: modify\n%s: %s\n%s: %s\n".formatted(dn, operation, attribute, attribute, value));
    }

    public final void delete(String dn) throws IOException, InterruptedException {
        apply("dn: " + dn + "\nchangetype: delete\n");
    }

    /** Changes the common name of an entry, and returns its new DN. */
    final String move(String dn, String commonName) throws IOException, InterruptedException {
        apply("dn: " + dn + "\nchangetype: modrdn\nnewrdn: cn=" + commonName + "\ndeleteoldrdn: 1\n");
        return "cn=" + commonName + dn.substring(dn.indexOf(','));
    }

    public final void apply(String ldif) throws IOException, InterruptedException {
        run(ldapmodify(ldif).toArray(String[]::new));
    }

    private List<String> ldapmodify(String ldif) throws IOException {
        return List.of("ldapmodify", "-x", "-H", url(), "-D", admin, "-w", PASSWORD, "-f",
                Files.writeString(folder.resolve("change.ldif"), ldif).toString());
    }

    final void run(String... command) throws IOException, InterruptedException {
        Process program = program(List.of(command)).start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(program.waitFor()).as("%s: %s", command[0], output).isZero();
    }

    private ProcessBuilder program(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("LDAPTLS_CACERT", certificate().toString());
        return builder;
    }

    @Override
    public final void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            Processes.kill(process);
        }
    }
}
