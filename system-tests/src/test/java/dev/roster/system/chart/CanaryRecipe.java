package dev.roster.system.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs the commands of docs/guides/canary-on-kubernetes.md with the real kubectl and command line. Unlike on the page, images come
 * from no registry, and the main Deployment has one pod.
 */
final class CanaryRecipe {
    private final ControlPlane kubernetes;
    private final String page = Files.readString(Path.of("../docs/guides/canary-on-kubernetes.md"))
            .replace("registry.example.org/", "").replaceAll("(deploy inventory \\S+) 2", "$1 1");
    private final String prelude;

    CanaryRecipe(HelmCluster cluster, Path directory) throws IOException {
        kubernetes = cluster.kubernetes();
        Path home = Files.createDirectory(directory.resolve("command-line"));
        prelude = """
                tar -xzf ../registry-cli/target/roster-cli-*.tar.gz -C '%s' --strip-components=1
                export JAVA_HOME='%s' ROSTER_CLI_CACHE=off ROSTER_CLI_URL=http://%s:7400
                roster() { echo '%s' | '%s' "$@" --password-file=-; }
                """.formatted(home, System.getProperty("java.home"), TestBed.dnsName(0), Witness.PASSWORD,
                String.join("' '", cluster.bed().attach("pipeline").enter(directory, List.of(home + "/bin/roster"))))
                + commands("Define the pipeline's commands");
    }

    /** Runs the commands below a heading, and returns their output. */
    String run(String heading, String version) throws IOException, InterruptedException {
        return run(heading, version, "", "");
    }

    String run(String heading, String version, String text, String replacement)
            throws IOException, InterruptedException {
        return kubernetes.shell(prelude + "VERSION=" + version + "\n" + commands(heading).replace(text, replacement));
    }

    private String commands(String heading) {
        return Pattern.compile("(?s)## " + heading + "\n.*?```sh\n(.*?)```").matcher(page).results().findFirst()
                .orElseThrow().group(1);
    }
}
