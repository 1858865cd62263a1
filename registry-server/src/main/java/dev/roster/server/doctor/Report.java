package dev.roster.server.doctor;

import dev.roster.server.doctor.Finding.Level;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** All findings, in the order of the checks. */
public record Report(List<Finding> findings) {

    public Report {
        findings = List.copyOf(findings);
    }

    /** Returns the worst of the findings; good if there are only skipped ones. */
    public Level verdict() {
        return Stream.concat(Stream.of(Level.GOOD), findings.stream().map(Finding::level))
                .max(Comparator.naturalOrder()).orElseThrow();
    }

    /** Returns a line for each finding, and one with the verdict. */
    public String text() {
        String counts = List.of(Level.values()).reversed().stream().filter(level -> count(level) > 0)
                .map(level -> count(level) + " " + level.label()).collect(Collectors.joining(", "));
        return findings.stream().map(finding -> finding.line() + "\n").collect(Collectors.joining()) + "Verdict: "
                + verdict().label() + " (" + counts + ").";
    }

    /** Returns the same as one object of JSON, in one line. */
    public String json() {
        ObjectNode report = JsonMapper.shared().createObjectNode().put("verdict", verdict().label());
        ArrayNode list = report.putArray("findings");
        findings.forEach(finding -> list.addObject().put("level", finding.level().label())
                .put("check", finding.check()).put("found", finding.found()).put("expected", finding.expected())
                .put("cure", finding.cure()));
        return report.toString();
    }

    private long count(Level level) {
        return findings.stream().filter(finding -> finding.level() == level).count();
    }
}
