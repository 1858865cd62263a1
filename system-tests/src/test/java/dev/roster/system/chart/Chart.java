package dev.roster.system.chart;

import static java.util.Objects.requireNonNullElse;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * What the chart makes of a set of values, as release {@code demo} in namespace {@code infra}.
 *
 * @param manifests in the order in which Helm would install them, if hooks were none
 */
record Chart(List<Manifest> manifests) {

    static final Path FOLDER = Path.of("..", "helm", "roster").toAbsolutePath().normalize();

    private static final String HOOK = "helm.sh/hook:";
    private static final String DISGUISED_HOOK = "helm.sh/disguised-hook:";

    /** The library shows nothing of hooks, so it renders a copy in which it does not know them as such. */
    private static final Path WITH_HOOKS = copy(text -> text);

    /** The library cannot be told a cluster's APIs, so this copy asks for one that every cluster has. */
    private static final Path ON_OPENSHIFT = copy(text -> text.replace("\"security.openshift.io/v1\"", "\"apps/v1\""));

    /** The library renders only installations, so this copy takes one for an upgrade. */
    private static final Path AS_UPGRADE = copy(text -> text.replace(".Release.IsUpgrade", ".Release.IsInstall"));

    private static Path copy(UnaryOperator<String> change) {
        try (var files = Files.walk(FOLDER)) {
            var copy = Files.createTempDirectory(Path.of("target"), "chart").toAbsolutePath();
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = copy.resolve(FOLDER.relativize(file));
                Files.createDirectories(target.getParent());
                Files.writeString(target, change.apply(Files.readString(file)).replace(HOOK, DISGUISED_HOOK));
            }
            return copy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the text of a file in the chart's folder. */
    static String file(String name) {
        try {
            return Files.readString(FOLDER.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Chart render() {
        return render("");
    }

    /**
     * Renders the chart with changed values, and lets it generate keys although it may not see a cluster.
     *
     * @param values YAML
     * @throws IllegalStateException if the chart refuses the values, with its reason
     */
    static Chart render(String values) {
        return render(WITH_HOOKS, values, true);
    }

    /** Renders the chart with these values and no other. */
    static Chart renderAsGiven(String values) {
        return render(WITH_HOOKS, values, false);
    }

    static Chart renderAsGiven(String values, KubernetesVersion version) {
        return render(WITH_HOOKS, values, false, version);
    }

    static Chart renderOnOpenShift(String values) {
        return render(ON_OPENSHIFT, values, true);
    }

    static Chart renderUpgrade(String values) {
        return render(AS_UPGRADE, values, true);
    }

    private static Chart render(Path chart, String values, boolean generateOffline) {
        return render(chart, values, generateOffline, KubernetesVersion.NEWEST);
    }

    private static Chart render(Path chart, String values, boolean generateOffline, KubernetesVersion version) {
        try {
            var file = Files.createTempFile(Path.of("target"), "values", ".yaml");
            try {
                Files.writeString(file, values);
                var helm = new Helm(chart).template().withName("demo").withNamespace("infra")
                        .withKubeVersion(version.number + ".0").withValuesFile(file.toAbsolutePath());
                var output = requireNonNullElse(
                        (generateOffline ? helm.set("secrets.generateOffline", true) : helm).call(), "");
                return new Chart(parse(output.replace(DISGUISED_HOOK, HOOK)));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Renders a parent chart that has this one as the dependency {@code roster}, with further fields of that dependency. */
    static Chart renderAsDependency(String fields, String values) throws IOException {
        var parent = Files.createTempDirectory(Path.of("target"), "parent").toAbsolutePath();
        Files.move(copy(text -> text), Files.createDirectory(parent.resolve("charts")).resolve("roster"));
        Files.writeString(parent.resolve("Chart.yaml"),
                "{apiVersion: v2, name: platform, version: 1.0.0, dependencies: [{name: roster, version: '*', %s}]}"
                        .formatted(fields));
        return render(parent, values, false);
    }

    static LintResult lint() {
        return new Helm(FOLDER).lint().strict().call();
    }

    static List<Manifest> parse(String yaml) {
        var documents = new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(yaml);
        return StreamSupport.stream(documents.spliterator(), false).filter(Map.class::isInstance)
                .map(document -> new Manifest((Map<?, ?>) document)).toList();
    }

    List<String> kinds() {
        return manifests.stream().map(manifest -> manifest.kind() + "/" + manifest.name()).toList();
    }

    Manifest statefulSet() {
        return matching("StatefulSet").findFirst().orElseThrow();
    }

    /** The only container of a member's pod. */
    Manifest container() {
        return statefulSet().items("spec.template.spec.containers").getFirst();
    }

    /** The variables of that container that have a value of their own. */
    Map<String, String> environment() {
        return container().items("env").stream().filter(variable -> variable.find("value") != null)
                .collect(Collectors.toMap(variable -> variable.text("name"), variable -> variable.text("value")));
    }

    /** Binds those variables as the server does. Fails on one below the prefix that is no property. */
    <T> T bind(String prefix, Class<T> type) {
        var source = new SystemEnvironmentPropertySource("systemEnvironment", new HashMap<>(environment()));
        return new Binder(ConfigurationPropertySources.from(source))
                .bind(prefix, Bindable.of(type), new NoUnboundElementsBindHandler(BindHandler.DEFAULT)).get();
    }

    Manifest only(String kind, String name) {
        var found = matching(kind).filter(manifest -> manifest.name().equals(name)).toList();
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " of " + kind + "/" + name + " in " + kinds());
        }
        return found.getFirst();
    }

    Stream<Manifest> matching(String kind) {
        return manifests.stream().filter(manifest -> manifest.kind().equals(kind));
    }

    /** Every pod that the chart would have run, with its metadata and its spec. */
    List<Manifest> pods() {
        return manifests.stream().flatMap(manifest -> switch (manifest.kind()) {
            case "Pod" -> Stream.of(manifest);
            case "StatefulSet", "Deployment", "Job" -> Stream.of(new Manifest(manifest.map("spec.template")));
            case "CronJob" -> Stream.of(new Manifest(manifest.map("spec.jobTemplate.spec.template")));
            default -> Stream.empty();
        }).toList();
    }

    /** The pod whose container has a name: roster, test, backup or shrink. */
    Manifest pod(String container) {
        return pods().stream().filter(pod -> pod.text("spec.containers.0.name").equals(container))
                .filter(pod -> !pod.map("metadata.labels").containsKey("roster.dev/role")).findFirst()
                .orElseThrow(() -> new AssertionError("no pod with the container " + container + " in " + kinds()));
    }

    /** Every label selector in the chart, wherever it stands. */
    List<Map<?, ?>> podSelectors() {
        var selectors = new ArrayList<Map<?, ?>>();
        for (var manifest : manifests) {
            if (manifest.kind().equals("Service")) {
                selectors.add(manifest.map("spec.selector"));
            }
            collectSelectors(manifest.content(), selectors);
        }
        return selectors;
    }

    private static void collectSelectors(Object value, List<Map<?, ?>> into) {
        switch (value) {
            case Map<?, ?> map -> {
                if (map.get("matchLabels") instanceof Map<?, ?> labels) {
                    into.add(labels);
                }
                map.values().forEach(child -> collectSelectors(child, into));
            }
            case List<?> list -> list.forEach(child -> collectSelectors(child, into));
            case null, default -> {
            }
        }
    }
}
