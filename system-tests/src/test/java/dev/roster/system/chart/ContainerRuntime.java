package dev.roster.system.chart;

import dev.roster.system.chart.Containers.Container;
import dev.roster.system.chart.Containers.Mount;
import dev.roster.system.chart.PodNetwork.Sandbox;
import dev.roster.system.image.BuiltImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a container in its pod's sandbox: under the pod's user and groups, without capabilities, and in a read-only root
 * with the volumes at their paths. A pod without a user id gets what OpenShift's admission assigns: a random id, which
 * is also its fsGroup, and group 0. No user has a passwd entry.
 *
 * <p>Unlike a real runtime it has no seccomp profile, SELinux, cgroups or PID namespace. Without a built image, the root has this machine's
 * {@code /usr}, and the files of the entry point at their paths on this machine.
 */
final class ContainerRuntime {

    /** What an engine gives to every container. */
    private static final List<String> ENGINE_PATHS = List.of("/dev", "/proc", "/sys", "/etc/hosts", "/etc/resolv.conf");
    private static final List<String> SYSTEM_PATHS = List.of("/usr", "/bin", "/lib", "/lib64", "/etc/nsswitch.conf",
            "/etc/ssl");

    /**
     * Takes the root's folder and the image's or an empty word, then options, source and target of each mount, then "--"
     * and the command.
     */
    private static final String SCRIPT = """
            root=$1
            mkdir -p "$root"
            if [ -n "$2" ]; then
              mkdir -p "$root.changes" "$root.work"
              mount -n -t overlay -o "lowerdir=$2,upperdir=$root.changes,workdir=$root.work" image "$root"
            else
              mount -n -t tmpfs -o mode=755 image "$root"
            fi
            shift 2
            while [ "$1" != -- ]; do
              if [ -d "$2" ]; then mkdir -p "$root$3"; else mkdir -p "$root${3%/*}"; touch "$root$3"; fi
              mount -n --rbind -o "$1" "$2" "$root$3"
              shift 3
            done
            shift
            mount -n -o remount,bind,ro "$root"
            exec "$@"
            """;

    /** What the kubelet adds to the modes of files: read-only volumes stay read-only. */
    private static final int READ_ONLY_MASK = 0440;
    private static final int READ_WRITE_MASK = 0660;
    private static final int DIRECTORY_MASK = 02110;

    private final int assignedId;

    /** @param assignedId the user id of pods that have none */
    ContainerRuntime(int assignedId) {
        this.assignedId = assignedId;
    }

    /**
     * Hands the volumes to the pod's fsGroup, and returns the process, not started yet.
     *
     * @param built the image, or null for one of {@link Images}
     */
    ProcessBuilder prepare(Manifest pod, Container container, @Nullable BuiltImage built, Sandbox sandbox)
            throws IOException {
        Optional<Integer> user = id(pod, "runAsUser");
        int group = id(pod, "runAsGroup").orElse(0);
        Optional<Integer> fsGroup = id(pod, "fsGroup")
                .or(() -> user.isEmpty() ? Optional.of(assignedId) : Optional.empty());
        Path root = container.folder().resolve("root");
        // The mounts are the process's own, and end with it.
        List<String> command = new ArrayList<>(List.of("unshare", "--mount", "--propagation=private", "sh", "-ec",
                SCRIPT, "runtime", root.toString(), built == null ? "" : built.root().toString()));
        for (Mount mount : container.mounts()) {
            if (fsGroup.isPresent()) {
                handOver(mount.folder(), fsGroup.get(), mount.readOnly() ? READ_ONLY_MASK : READ_WRITE_MASK);
            }
            command.addAll(List.of(mount.readOnly() ? "ro" : "rw", mount.folder().toString(), mount.path()));
        }
        String image = pod.text("spec.containers.0.image");
        List<String> entryPoint = built != null
                ? built.entryPoint()
                : Images.entryPoint(image).orElseThrow(() -> new IOException("there is no image " + image));
        // After the volumes, since the build may be below /tmp.
        (built == null ? imagePaths(entryPoint) : ENGINE_PATHS)
                .forEach(path -> command.addAll(List.of("ro", path, path)));
        command.add("--");
        command.addAll(built == null
                ? List.of("chroot", root.toString(), "setpriv", "--reuid=" + user.orElse(assignedId),
                        "--regid=" + group, fsGroup.map(id -> "--groups=" + id).orElse("--clear-groups"),
                        "--no-new-privs", "--bounding-set=-all")
                : built.enter(root, user.orElse(assignedId), group, fsGroup.map(String::valueOf).orElse(""),
                        container.environment()));
        command.addAll(container.command(entryPoint));
        return container.process(sandbox.enter(container.folder(), command));
    }

    private static Optional<Integer> id(Manifest pod, String field) {
        return Stream.of("spec.containers.0.securityContext.", "spec.securityContext.")
                .map(context -> pod.find(context + field)).filter(Number.class::isInstance)
                .map(id -> ((Number) id).intValue()).findFirst();
    }

    /** As the kubelet does with the policy OnRootMismatch: the group changes, the owners stay. */
    private static void handOver(Path volume, int group, int mask) throws IOException {
        if (Files.getAttribute(volume, "unix:gid").equals(group)) {
            return;
        }
        try (Stream<Path> files = Files.walk(volume)) {
            for (Path file : files.toList()) {
                Files.setAttribute(file, "unix:gid", group);
                Files.setAttribute(file, "unix:mode", (int) Files.getAttribute(file, "unix:mode")
                        | mask | (Files.isDirectory(file) ? DIRECTORY_MASK : 0));
            }
        }
    }

    /** Returns the system's folders, the JDK, and the files or the distribution that the command names. */
    private static List<String> imagePaths(List<String> entryPoint) throws IOException {
        List<Path> paths = new ArrayList<>(
                Stream.concat(SYSTEM_PATHS.stream(), ENGINE_PATHS.stream()).map(Path::of).toList());
        try (Stream<Path> settings = Files.list(Path.of("/etc"))) {
            settings.filter(path -> path.getFileName().toString().startsWith("java")).forEach(paths::add);
        }
        paths.add(Path.of(entryPoint.getFirst()).getParent().getParent());
        entryPoint.stream().skip(1).flatMap(word -> Stream.of(word.split("[=:]"))).map(Path::of)
                .filter(Path::isAbsolute)
                .forEach(path -> paths.add(Files.exists(path.resolveSibling("jvm.flags")) ? path.getParent() : path));
        return paths.stream().filter(Files::exists).map(Path::toString).distinct().toList();
    }
}
