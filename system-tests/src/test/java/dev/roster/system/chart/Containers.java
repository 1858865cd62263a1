package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.stream.Stream;
import org.springframework.util.unit.DataSize;

/** Resolves what a pod gives to its first container: arguments, variables, and volumes as folders of this machine. */
final class Containers {

    private final Path directory;
    private final Function<String, Optional<Manifest>> secrets;
    private volatile Projector projector = (_, source, _) -> {
        throw new IOException("no projector for " + source);
    };

    /** Writes the files of a projected source that is not a secret. */
    interface Projector {
        void project(Manifest pod, Manifest source, Path folder) throws IOException;
    }

    /** A volume in a folder of this machine, and its path in the container. */
    record Mount(Path folder, String path, boolean readOnly) {}

    /**
     * @param folder belongs to the pod
     * @param limits JVM options that stand in for its resource limits; nothing enforces them
     */
    record Container(Path folder, Path log, List<Mount> mounts, Map<String, String> environment,
            List<String> arguments, List<String> limits) {

        /** Returns the whole command for an image's entry point. */
        List<String> command(List<String> entryPoint) {
            return Stream.of(entryPoint.subList(0, 1), limits, entryPoint.subList(1, entryPoint.size()), arguments)
                    .flatMap(List::stream).toList();
        }

        /** Returns a process with this container's variables and log, not started yet. */
        ProcessBuilder process(List<String> command) {
            ProcessBuilder process = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            process.environment().clear();
            process.environment().putAll(environment);
            return process;
        }
    }

    /** @param secrets finds one by its name */
    Containers(Path directory, Function<String, Optional<Manifest>> secrets) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath();
        this.secrets = secrets;
    }

    void projectWith(Projector projector) {
        this.projector = projector;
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
     * Creates the volumes of a pod, and returns its container.
     *
     * @param pod with metadata and spec
     * @throws IOException also if the secret of a volume is missing
     */
    Container create(Manifest pod, String name, String uid) throws IOException {
        Manifest container = pod.items("spec.containers").getFirst();
        Path root = Files.createDirectories(directory.resolve("pods").resolve(uid));
        List<Mount> mounts = new ArrayList<>();
        for (Manifest mount : container.items("volumeMounts")) {
            mounts.add(new Mount(volume(pod, name, mount.text("name"), root), mount.text("mountPath"),
                    Boolean.TRUE.equals(mount.find("readOnly"))));
        }
        Map<String, String> environment = new HashMap<>();
        for (Manifest variable : container.itemsIfAny("env")) {
            environment.put(variable.text("name"),
                    variable.find("value") == null
                            ? valueOf(variable, pod, name, uid)
                            : expand(variable.text("value"), environment));
        }
        List<String> arguments = container.texts("args").stream()
                .map(argument -> expand(argument, environment)).toList();
        return new Container(root, logOf(name), mounts, environment, arguments, limitsOf(container));
    }

    /** Under a real limit the JVM also chooses its collector by it, which {@code -XX:MaxRAM} alone does not cause. */
    private static List<String> limitsOf(Manifest container) {
        if (container.find("resources.limits.memory") == null) {
            return List.of();
        }
        DataSize memory = DataSize.parse(container.text("resources.limits.memory").replace('i', 'B'));
        String limit = "-XX:MaxRAM=" + memory.toBytes();
        return memory.toMegabytes() < 1792 ? List.of(limit, "-XX:+UseSerialGC") : List.of(limit);
    }

    private static String expand(String text, Map<String, String> environment) {
        return Pattern.compile("\\$\\((\\w+)\\)").matcher(text).replaceAll(
                variable -> Matcher.quoteReplacement(environment.getOrDefault(variable.group(1), variable.group())));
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
            case "status.podIP" -> pod.text("status.podIP");
            case "metadata.labels['controller-revision-hash']" ->
                String.valueOf(pod.map("metadata.labels").get("controller-revision-hash"));
            case "metadata.labels['version']" -> pod.text("metadata.labels.version");
            default -> variable.text("value");
        };
    }

    private Path volume(Manifest pod, String podName, String name, Path root) throws IOException {
        Manifest volume = pod.items("spec.volumes").stream().filter(one -> one.text("name").equals(name)).findFirst()
                .orElseGet(
                        () -> new Manifest(Map.of("persistentVolumeClaim", Map.of("claimName", name + "-" + podName))));
        if (volume.find("persistentVolumeClaim") != null) {
            return Files.createDirectories(claim(volume.text("persistentVolumeClaim.claimName")));
        }
        Path folder = Files.createDirectories(root.resolve("volumes").resolve(name));
        if (volume.find("emptyDir") != null) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        }
        if (volume.find("secret") != null) {
            project(new Manifest(volume.map("secret")), volume.text("secret.secretName"), folder);
        }
        for (Manifest source : volume.itemsIfAny("projected.sources")) {
            if (source.find("secret") == null) {
                projector.project(pod, source, folder);
            } else {
                project(new Manifest(source.map("secret")), source.text("secret.name"), folder);
            }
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
