package dev.roster.system.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compares the findings during an incident with the causes that were injected. Thread-safe. */
final class Score {
    private final Incident incident;
    private final Set<String> culprits = new HashSet<>();
    private final Set<String> offered = new TreeSet<>();
    private long began;
    private long rightSince;
    private String last = "no finding";

    Score(Incident incident) {
        this.incident = incident;
    }

    /** @param version such as {@code orders@3}; empty if the cause is no publication */
    synchronized void caused(String version) {
        culprits.add(version);
        began = System.nanoTime();
    }

    /** The last findings about failing requests count, since a rollback ends them. */
    synchronized void see(List<JsonNode> findings) {
        findings.stream().filter(_ -> began > 0).forEach(one -> offered.addAll(undos(one)));
        List<JsonNode> failures = findings.stream().filter(one -> one.has("failure")).toList();
        if (began == 0 || failures.isEmpty()) {
            return;
        }
        last = failures.stream()
                .map(one -> one.at("/failure/message").asString(one.path("name").asString() + undos(one)))
                .collect(Collectors.joining(" + "));
        boolean right = incident.expected().stream().anyMatch(cause -> names(findings.getFirst(), cause))
                && incident.expected().stream().allMatch(cause -> findings.stream().anyMatch(one -> names(one, cause)));
        rightSince = !right ? 0 : rightSince == 0 ? System.nanoTime() : rightSince;
    }

    private static List<String> undos(JsonNode finding) {
        return Stream.concat(
                finding.at("/failure/lastChanges").valueStream().filter(one -> one.at("/change/version").isObject())
                        .map(one -> one.path("name").asString() + "@" + one.at("/change/number").asLong()),
                Stream.of(finding.path("regression")).filter(JsonNode::isObject)
                        .map(one -> one.path("item").asString() + "@" + one.path("version").asLong()))
                .toList();
    }

    private boolean names(JsonNode finding, String expected) {
        String kind = expected.split(" ", 2)[0];
        String service = expected.split(" ", 2)[1];
        if (kind.equals("change")) {
            return undos(finding).stream().anyMatch(culprits::contains);
        }
        JsonNode cause = finding.at("/failure/cause");
        if (cause.isObject()) {
            return cause.path("service").asString().equals(service) && cause.path("kind").asString()
                    .replace("unreachable", "unknown").replace("health_indicator", "unhealthy").equals(kind);
        }
        // Without a cause, as in 0.3.0, it is enough to be about the right service and to offer no undo.
        return finding.path("name").asString().equals(service) && undos(finding).isEmpty();
    }

    synchronized boolean isRight() {
        return rightSince != 0;
    }

    synchronized boolean offeredAHarmlessUndo() {
        return !culprits.containsAll(offered);
    }

    @Override
    public synchronized String toString() {
        return "| %s | %s | %s | %s |".formatted(incident.name(),
                isRight() ? "%.1f s".formatted(Math.max(0, rightSince - began) / 1e9) : "WRONG",
                offeredAHarmlessUndo() ? "HARMLESS UNDO " + offered : "", last);
    }

    /** Prints the scores, and expects the right cause in 95 % and a harmless undo in at most 2 %. */
    static void check(List<Score> scores) {
        scores.forEach(System.out::println);
        long right = scores.stream().filter(Score::isRight).count();
        long harmless = scores.stream().filter(Score::offeredAHarmlessUndo).count();
        System.out.printf("%d incidents, %d with the right cause first, %d with an undo of a harmless change%n",
                scores.size(), right, harmless);
        assertThat(right * 100).isGreaterThanOrEqualTo(scores.size() * 95L);
        assertThat(harmless * 100).isLessThanOrEqualTo(scores.size() * 2L);
    }
}
