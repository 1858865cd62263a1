package dev.roster.system.image;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An image that Buildah has built from the project's Dockerfile, once for all tests of a JVM. It differs from a released
 * one only in its base: the JDK and the C library are this machine's. {@code -Droster.image.project} names another
 * built checkout.
 *
 * @param root its files
 * @param user {@code uid:gid}
 */
public record BuiltImage(Path root, List<String> entryPoint, Map<String, String> environment, String workingDirectory,
        String user) {

    private static final Path FOLDER = Path.of("target", "images").toAbsolutePath();
    private static boolean built;

    public static BuiltImage server() throws IOException, InterruptedException {
        return read("server");
    }

    public static BuiltImage controller() throws IOException, InterruptedException {
        return read("controller");
    }

    /**
     * Returns the words that make root run a command in a copy of these files, with the image's variables and working
     * directory, without privileges. The process id stays.
     *
     * @param overridden variables that the container sets itself
     * @param groups further groups, separated by commas, or empty
     */
    public List<String> enter(Path copy, int uid, int gid, String groups, Map<String, String> overridden) {
        List<String> words = new ArrayList<>(List.of("setpriv", "--regid=" + gid,
                groups.isEmpty() ? "--clear-groups" : "--groups=" + groups, "--no-new-privs",
                "--bounding-set=-all,+sys_chroot,+setuid", "env"));
        environment.forEach((name, value) -> words.add(name + "=" + overridden.getOrDefault(name, value)));
        words.addAll(List.of(Tools.require("unshare").toString(), "--root=" + copy, "--wd=" + workingDirectory,
                "--setuid=" + uid));
        return words;
    }

    private static synchronized BuiltImage read(String name) throws IOException, InterruptedException {
        if (!built) {
            build();
            built = true;
        }
        JsonNode config = JsonMapper.shared().readTree(FOLDER.resolve(name + "/image.json")).at("/OCIv1/config");
        return new BuiltImage(FOLDER.resolve(name + "/root"),
                config.get("Entrypoint").valueStream().map(JsonNode::asString).toList(),
                config.get("Env").valueStream().map(variable -> variable.asString().split("=", 2))
                        .collect(Collectors.toMap(variable -> variable[0], variable -> variable[1])),
                config.get("WorkingDir").asString(), config.get("User").asString());
    }

    private static void build() throws IOException, InterruptedException {
        assumeTrue("root".equals(System.getProperty("user.name")), "SKIPPED: Buildah's chroot isolation needs root");
        Tools.require("buildah");
        FileSystemUtils.deleteRecursively(FOLDER);
        Path log = Files.createDirectories(FOLDER).resolve("build.log");
        Process build = new ProcessBuilder("unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc",
                "sh",
                "src/test/resources/dev/roster/system/image/build-images.sh",
                System.getProperty("roster.image.project", Docker.PROJECT.toString()), System.getProperty("java.home"),
                FOLDER.toString()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            if (build.waitFor() != 0) {
                throw new AssertionError(Files.readString(log));
            }
        } finally {
            build.destroyForcibly();
        }
    }
}
