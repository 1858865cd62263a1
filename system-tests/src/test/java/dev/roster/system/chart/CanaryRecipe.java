package dev.roster.system.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs the commands of docs/guides/canary-on-kubernetes.md with the real kubectl and curl. Unlike on the page, images come
 * from no registry, and the main Deployment has one pod.
 */
final class CanaryRecipe {
    private final ControlPlane kubernetes;
    private final String page = Files.readString(Path.of("../docs/guides/canary-on-kubernetes.md"))
            .replace("registry.example.org/", "").replaceAll("(deploy inventory \\S+) 2", "$1 1");
    private final String prelude;

    CanaryRecipe(HelmCluster cluster, Path directory) throws IOException {
        kubernetes = cluster.kubernetes();
        prelude = """
                ROSTER=http://%s:7400/api/v1
                AUTH='admin:%s'
                JSON='Content-Type: application/json'
                curl() { '%s' --fail --silent --show-error --noproxy '*' "$@"; }
                """.formatted(TestBed.dnsName(0), Witness.PASSWORD,
                String.join("' '", cluster.bed().attach("pipeline").enter(directory, List.of("curl"))))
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
