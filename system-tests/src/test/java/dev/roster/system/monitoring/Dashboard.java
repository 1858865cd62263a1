package dev.roster.system.monitoring;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The dashboard that operators import. */
final class Dashboard {
    private final JsonNode json = JsonMapper.shared().readTree(Rules.FILE.resolveSibling("dashboard.json"));

    /** A query of a panel, as Grafana sends it when all members are chosen. */
    record Query(String panel, String text, String legend) {}

    private List<JsonNode> panels() {
        return json.path("panels").valueStream().toList();
    }

    /** Returns the queries by which Grafana fills the lists of clusters and members. */
    List<String> variables() {
        return json.at("/templating/list").valueStream()
                .filter(variable -> variable.path("type").asString().equals("query"))
                .map(variable -> resolved(variable.path("query").asString())).toList();
    }

    List<Query> queries() {
        return panels().stream().flatMap(panel -> panel.path("targets").valueStream()
                .map(target -> new Query(panel.path("title").asString(), resolved(target.path("expr").asString()),
                        target.path("legendFormat").asString())))
                .toList();
    }

    String query(String panel) {
        return queries().stream().filter(query -> query.panel().equals(panel)).findFirst().orElseThrow().text();
    }

    private static String resolved(String query) {
        return query.replace("$job", "roster").replace("$namespace", ".*").replace("$instance", ".*")
                .replace("$__rate_interval", "1m");
    }
}
