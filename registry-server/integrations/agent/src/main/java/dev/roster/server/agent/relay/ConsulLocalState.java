package dev.roster.server.agent.relay;

import dev.roster.server.agent.Wire;
import dev.roster.server.agent.relay.ConsulJournal.History;
import dev.roster.server.agent.relay.ConsulWrite.Kind;
import dev.roster.server.agent.relay.ConsulWriteQueue.Saved;
import dev.roster.server.agent.relay.Lookups.Answer;
import dev.roster.server.agent.services.ConsulServices;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.ForeignNames;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates a cached response below {@code /v1/agent} with what the host knows. It adds no service or check, since only a
 * server knows what the caller may read. It improves no status, which an operator may have set. Serves one request.
 *
 * @param reader the id of the caller's token
 */
record ConsulLocalState(ConsulJournal.Snapshot journal, List<Saved> queued, ConsulServices services, String reader,
        long nowMillis) {
    private static final String PASSING = "passing";
    private static final String WARNING = "warning";
    private static final String CRITICAL = "critical";
    private static final String MAINTENANCE = "maintenance";
    private static final List<String> BY_SEVERITY = List.of(PASSING, WARNING, CRITICAL, MAINTENANCE);

    Answer update(String path, Answer cached, Duration age) throws RelayError {
        String body = StandardCharsets.UTF_8.decode(cached.body().duplicate()).toString();
        String[] parts = path.substring("/v1/agent/".length()).split("/", 2);
        if (parts[0].equals("health")) {
            return health(parts[1].startsWith("service/id/"), parts[1].split("/", 3)[2], cached, body, age);
        }
        if (parts[0].equals("service")) {
            return isRemoved(parts[1]) ? unknown(parts[1]) : cached;
        }
        ObjectNode all = (ObjectNode) Wire.JSON.readTree(body);
        boolean ofChecks = parts[0].equals("checks");
        all.removeIf(one -> isRemoved(one.path(ofChecks ? "ServiceID" : "ID").asString()));
        if (ofChecks) {
            updateChecks(all, statuses(journal.histories().stream(), age));
        }
        return answer(cached.status(), cached.type(), all.toString());
    }

    private Answer health(boolean byId, String subject, Answer cached, String body, Duration age) throws RelayError {
        List<String> known = journal.histories().stream().map(History::registration)
                .filter(write -> write.check().isEmpty()
                        && subject.equals(byId ? write.service() : ConsulBodies.name(write)))
                .map(ConsulWrite::service).toList();
        if (known.isEmpty() && !isRemoved(subject)) {
            throw new RelayError(RelayError.Kind.NO_SERVER,
                    "No server is reachable, and the agent does not check this service");
        }
        List<String> ids = known.stream().filter(id -> !isRemoved(id)).toList();
        if (ids.isEmpty()) {
            return unknown(subject);
        }
        String status = ids.stream().flatMap(id -> statuses(id, age).values().stream()).reduce(PASSING,
                ConsulLocalState::worse);
        if (!cached.type().startsWith("application/json")) {
            status = worse(status, body.strip());
            return answer(code(status), cached.type(), status);
        }
        JsonNode tree = Wire.JSON.readTree(body);
        List<JsonNode> entries = byId
                ? List.of(tree)
                : tree.valueStream().filter(entry -> !isRemoved(entry.at("/Service/ID").asString())).toList();
        for (JsonNode entry : entries) {
            Map<String, String> statuses = statuses(entry.at("/Service/ID").asString(), age);
            updateChecks(entry.path("Checks"), statuses);
            String own = statuses.values().stream().reduce(entry.path("AggregatedStatus").asString(),
                    ConsulLocalState::worse);
            ((ObjectNode) entry).put("AggregatedStatus", own);
            status = worse(status, own);
        }
        return answer(code(status), cached.type(), Wire.JSON.writeValueAsString(byId ? tree : entries));
    }

    private static void updateChecks(JsonNode checks, Map<String, String> statuses) {
        for (JsonNode check : checks) {
            String before = check.path("Status").asString();
            String status = worse(before,
                    statuses.getOrDefault(ForeignNames.check(check.path("CheckID").asString()).value(), PASSING));
            if (!status.equals(before)) {
                ((ObjectNode) check).put("Status", status).put("Output",
                        "Changed at the agent, which reaches no server");
            }
        }
    }

    /** Includes the checks of the node. */
    private Map<String, String> statuses(String service, Duration age) {
        return statuses(journal.histories().stream().filter(history -> history.registration().service().isEmpty()
                || history.registration().service().equals(service)), age);
    }

    /** Returns statuses by the checks' ids in Roster. Other keys have a space. */
    private Map<String, String> statuses(Stream<History> histories, Duration age) {
        Map<String, String> statuses = new HashMap<>();
        histories.forEach(history -> {
            services.results(history.key()).ifPresentOrElse(
                    results -> results.forEach(result -> statuses.merge(result.id(),
                            Objects.requireNonNullElse(result.status(), CheckStatus.CRITICAL).name()
                                    .toLowerCase(Locale.ROOT),
                            ConsulLocalState::worse)),
                    () -> statuses.put("not checked", CRITICAL));
            List<Saved> writes = new ArrayList<>(history.writes());
            Map<String, Long> ttls = ConsulBodies.ttls(writes);
            ttls.forEach((id, ttl) -> {
                // Without a report in this run, the cached status lasts for one TTL.
                statuses.put(ForeignNames.check(id).value(), age.toMillis() < ttl ? PASSING : CRITICAL);
                Stream.ofNullable(journal.reports().get(id)).forEach(report -> writes.add(report.saved()));
            });
            writes.addAll(queuedBy(writes));
            for (Saved saved : writes) {
                ConsulWrite write = saved.write();
                Long ttl = ttls.get(write.check());
                if (write.kind() == Kind.REPORT && ttl != null) {
                    statuses.put(ForeignNames.check(write.check()).value(),
                            nowMillis - saved.queuedAtMillis() < ttl ? ConsulBodies.status(write) : CRITICAL);
                } else if (write.kind() == Kind.MAINTENANCE && write.affects(history.registration())) {
                    statuses.put(history.key() + " " + write.service(),
                            ConsulBodies.enables(write) ? MAINTENANCE : PASSING);
                }
            }
        });
        return statuses;
    }

    /** No server has authorized the queue, so only the reader's token counts, and those of accepted writes. */
    private List<Saved> queuedBy(List<Saved> accepted) {
        return queued.stream().filter(saved -> !saved.caller().isEmpty() && (saved.caller().equals(reader)
                || accepted.stream().anyMatch(other -> other.caller().equals(saved.caller())
                        && other.write().kind() != Kind.DEREGISTRATION
                        && (other.write().kind() != Kind.MAINTENANCE || !other.write().service().isEmpty()))))
                .toList();
    }

    /** An application that restarts with the same definition is still checked, so it is not removed. */
    private boolean isRemoved(String service) {
        if (service.isEmpty()) {
            return false;
        }
        boolean removed = journal.removals().stream().anyMatch(write -> write.service().equals(service));
        for (History history : journal.histories()) {
            ConsulWrite registration = history.registration();
            if (registration.service().equals(service)) {
                for (Saved saved : queuedBy(history.writes())) {
                    removed = saved.write().supersedes(registration)
                            || (removed && !saved.write().body().equals(registration.body()));
                }
            }
        }
        return removed;
    }

    private static String worse(String one, String other) {
        return BY_SEVERITY.indexOf(one) < BY_SEVERITY.indexOf(other) ? other : one;
    }

    private static int code(String status) {
        return status.equals(PASSING) ? 200 : status.equals(WARNING) ? 429 : 503;
    }

    private static Answer unknown(String service) {
        return answer(404, "text/plain; charset=utf-8", "unknown service ID: " + service);
    }

    private static Answer answer(int status, String type, String body) {
        return new Answer(status, type, "", ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8)));
    }
}
