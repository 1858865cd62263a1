package dev.roster.server.protocol.consul.keys;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.consul.Entry;
import dev.roster.server.kv.consul.EntryTransactions;
import dev.roster.server.kv.consul.Step;
import dev.roster.server.kv.consul.Step.Verb;
import dev.roster.server.kv.consul.TransactionResult;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** {@code /v1/txn}, for keys. */
public final class TxnEndpoint {

    private static final Operation TXN = Operation.write("txn", "key.transaction");

    private static final Map<String, Verb> VERBS = new TreeMap<>(Stream.of(Verb.values())
            .collect(Collectors.toMap(verb -> verb.name().toLowerCase(Locale.ROOT).replace('_', '-'), verb -> verb)));

    private final EntryTransactions transactions;
    private final ClusterView cluster;

    public TxnEndpoint(EntryTransactions transactions, ClusterView cluster) {
        this.transactions = transactions;
        this.cluster = cluster;
    }

    /** Returns the endpoints. */
    public List<Endpoint> all() {
        return List.of(
                Endpoint.of("PUT", "/v1/txn", TXN, this::commit).about(_ -> Map.of("tree", Tree.Kind.CONSUL.label())));
    }

    private Response commit(Caller caller, Request request) {
        List<Step> steps = read(Fields.parseList(request.body()));
        TransactionResult verdict = transactions.commit(caller, steps, request.isStale());
        Response reply = verdict.failures().isEmpty()
                ? Responses.written(json -> writeResults(json, verdict))
                : Responses.written(json -> writeErrors(json, steps, verdict)).withStatus(409);
        return reply.withHeader("X-Consul-KnownLeader", Boolean.toString(cluster.state().leader() != null))
                .withHeader("X-Consul-LastContact", "0");
    }

    private static List<Step> read(List<Fields> operations) {
        if (operations.size() > EntryTransactions.MAX_STEPS) {
            throw new ConsulError(413, "Transaction contains too many operations (" + operations.size() + " > "
                    + EntryTransactions.MAX_STEPS + ")");
        }
        List<Step> steps = new ArrayList<>();
        long bytes = 0;
        for (Fields operation : operations) {
            Fields step = operation.object("KV")
                    .orElseThrow(() -> ConsulError.invalid("operation", String.join(", ", operation.names()),
                            "KV; change nodes, services and checks by /v1/catalog/register"));
            byte[] value = value(step);
            bytes += value.length;
            EntryJson.checkSize(bytes);
            steps.add(Step.of(verb(step.text("Verb")), step.text("Key"), value, step.unsigned("Flags"),
                    step.unsigned("Index"), step.text("Session")));
        }
        return steps;
    }

    private static Verb verb(String name) {
        return Optional.ofNullable(VERBS.get(name))
                .orElseThrow(() -> ConsulError.invalid("Verb", name, "one of " + String.join(", ", VERBS.keySet())));
    }

    /** Go's decoder ignores line breaks, which the base64 command emits. */
    private static byte[] value(Fields step) {
        try {
            return Base64.getDecoder().decode(step.text("Value").replace("\r", "").replace("\n", ""));
        } catch (IllegalArgumentException e) {
            throw ConsulError.invalid("Value of key", step.text("Key"), "base64");
        }
    }

    private static void writeResults(JsonGenerator json, TransactionResult verdict) {
        json.writeStartObject().writeArrayPropertyStart("Results");
        for (Entry entry : verdict.results()) {
            EntryJson.write(json.writeStartObject().writeName("KV"), entry);
            json.writeEndObject();
        }
        json.writeEndArray().writeNullProperty("Errors").writeEndObject();
    }

    private static void writeErrors(JsonGenerator json, List<Step> steps, TransactionResult verdict) {
        json.writeStartObject().writeNullProperty("Results").writeArrayPropertyStart("Errors");
        for (TransactionResult.Failure failure : verdict.failures()) {
            json.writeStartObject().writeNumberProperty("OpIndex", failure.step())
                    .writeStringProperty("What", EntryJson.explain(steps.get(failure.step()), failure))
                    .writeEndObject();
        }
        json.writeEndArray().writeEndObject();
    }
}
