package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.system.operations.ServerCommand;
import dev.roster.system.released.ReleasedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the container of a pod as a process of the server's jar, with the arguments, variables and files that the pod has. Three things
 * differ: volumes are folders, "all interfaces" is an address of loopback that the pod has to itself, and names are in a hosts file.
 */
final class Containers {

    /** The tag of the image that has the server of the oldest release. */
    static final String RELEASED = "released";

    private static final Path JVM_OPTIONS = Path.of("..", "registry-server", "jvm.options").toAbsolutePath();

    private final Path directory;
    private final Function<String, Optional<Manifest>> secrets;

    /** Of this process alone, so that ports are free whatever else runs here. */
    private final String network = "127.%d.%d.".formatted(64 + ProcessHandle.current().pid() / 250 % 128,
            ProcessHandle.current().pid() % 250);

    /** @param secrets finds one by its name */
    Containers(Path directory, Function<String, Optional<Manifest>> secrets) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        this.secrets = secrets;
    }

    /** Returns the address of a member. */
    String addressOf(int ordinal) {
        return network + (10 + ordinal);
    }

    /** Gives these members their names, and the service that of the first. */
    void name(List<Integer> members) throws IOException {
        String hosts = "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n" + addressOf(0)
                + " demo-roster.infra.svc\n" + members.stream()
                        .map(ordinal -> addressOf(ordinal) + " demo-roster-" + ordinal
                                + ".demo-roster-headless.infra.svc\n")
                        .collect(Collectors.joining());
        Files.move(Files.writeString(directory.resolve("hosts.new"), hosts), directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns where a volume claim has its files. */
    Path claim(String name) {
        return directory.resolve("claims").resolve(name);
    }

    /** Returns where all that ran under the name of a pod has printed. */
    Path logOf(String pod) {
        return directory.resolve(pod + ".log");
    }

    /**
     * Starts the container.
     *
     * @param pod with metadata and spec
     * @param name of the pod; that of a member ends in its ordinal
     */
    Process start(Manifest pod, String name, String uid) throws IOException {
        String jar = pod.text("spec.containers.0.image").endsWith(":" + RELEASED)
                ? ReleasedServer.require().toString()
                : ServerCommand.jar();
        ProcessBuilder process = prepare(pod, name, uid,
                tmp -> List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + JVM_OPTIONS,
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m", "-Xmx512m",
                        "-Djdk.net.hosts.file=" + directory.resolve("hosts"), "-Djava.io.tmpdir=" + tmp, "-jar", jar));
        process.environment().replaceAll((_, value) -> value.equals("0.0.0.0") ? addressOf(ordinalOf(name)) : value);
        return process.start();
    }

    /**
     * Returns the container's process, not started yet. Only the paths of volumes differ from what the pod has.
     *
     * @param java returns the command up to the container's arguments, given the folder for temporary files
     */
    ProcessBuilder prepare(Manifest pod, String name, String uid, Function<Path, List<String>> java)
            throws IOException {
        Manifest container = pod.items("spec.containers").getFirst();
        Path root = Files.createDirectories(directory.resolve("pods").resolve(uid));
        Map<String, Path> mounts = new HashMap<>();
        for (Manifest mount : container.items("volumeMounts")) {
            mounts.put(mount.text("mountPath"), volume(pod, name, mount.text("name"), root));
        }
        Map<String, String> environment = new HashMap<>();
        for (Manifest variable : container.itemsIfAny("env")) {
            environment.put(variable.text("name"), local(valueOf(variable, pod, name, uid), mounts));
        }
        List<String> command = new ArrayList<>(java.apply(mounts.get("/tmp")));
        for (String argument : container.texts("args")) {
            command.add(Pattern.compile("\\$\\((\\w+)\\)").matcher(local(argument, mounts))
                    .replaceAll(variable -> Matcher.quoteReplacement(environment.get(variable.group(1)))));
        }
        ProcessBuilder process = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logOf(name).toFile()));
        process.environment().clear();
        process.environment().putAll(environment);
        return process;
    }

    static int ordinalOf(String member) {
        return Integer.parseInt(member.substring(member.lastIndexOf('-') + 1));
    }

    private String valueOf(Manifest variable, Manifest pod, String name, String uid) {
        if (variable.find("valueFrom.secretKeyRef") != null) {
            Manifest secret = secrets.apply(variable.text("valueFrom.secretKeyRef.name")).orElseThrow();
            return new String(bytesOf(secret, variable.text("valueFrom.secretKeyRef.key")), UTF_8);
        }
        return switch (String.valueOf(variable.find("valueFrom.fieldRef.fieldPath"))) {
            case "metadata.name" -> name;
            case "metadata.uid" -> uid;
            case "metadata.labels['controller-revision-hash']" ->
                String.valueOf(pod.map("metadata.labels").get("controller-revision-hash"));
            default -> variable.text("value");
        };
    }

    /** Has a path in the container, alone or behind an option or a scheme, name the same file here. */
    private static String local(String text, Map<String, Path> mounts) {
        String paths = mounts.keySet().stream().map(Pattern::quote).collect(Collectors.joining("|"));
        return Pattern.compile("(?<=^|[=:])(" + paths + ")(?=/|$)").matcher(text)
                .replaceAll(path -> Matcher.quoteReplacement(mounts.get(path.group()).toString()));
    }

    private Path volume(Manifest pod, String podName, String name, Path root) throws IOException {
        Manifest volume = pod.items("spec.volumes").stream().filter(one -> one.text("name").equals(name)).findFirst()
                .orElseGet(
                        () -> new Manifest(Map.of("persistentVolumeClaim", Map.of("claimName", name + "-" + podName))));
        if (volume.find("persistentVolumeClaim") != null) {
            return Files.createDirectories(claim(volume.text("persistentVolumeClaim.claimName")));
        }
        Path folder = Files.createDirectories(root.resolve(name));
        if (volume.find("secret") != null) {
            project(new Manifest(volume.map("secret")), volume.text("secret.secretName"), folder);
        }
        for (Manifest source : volume.itemsIfAny("projected.sources")) {
            project(new Manifest(source.map("secret")), source.text("secret.name"), folder);
        }
        return folder;
    }

    private void project(Manifest source, String name, Path folder) throws IOException {
        Optional<Manifest> found = secrets.apply(name);
        if (found.isEmpty() && Boolean.TRUE.equals(source.find("optional"))) {
            return;
        }
        Manifest secret = found.orElseThrow(() -> new IOException("there is no secret " + name));
        Map<String, String> files = new HashMap<>();
        source.itemsIfAny("items").forEach(item -> files.put(item.text("path"), item.text("key")));
        if (files.isEmpty()) {
            secret.map("data").keySet().forEach(key -> files.put(key.toString(), key.toString()));
        }
        for (var file : files.entrySet()) {
            Files.setPosixFilePermissions(Files.write(folder.resolve(file.getKey()), bytesOf(secret, file.getValue())),
                    PosixFilePermissions.fromString("rw-r-----"));
        }
    }

    private static byte[] bytesOf(Manifest secret, String key) {
        return Base64.getDecoder().decode(secret.map("data").get(key).toString());
    }
}
