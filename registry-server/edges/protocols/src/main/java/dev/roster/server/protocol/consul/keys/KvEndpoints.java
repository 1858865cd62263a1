package dev.roster.server.protocol.consul.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.api.kv.KeyText;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.kv.consul.Entry;
import dev.roster.server.kv.consul.EntryTransactions;
import dev.roster.server.kv.consul.Step;
import dev.roster.server.kv.consul.Step.Verb;
import dev.roster.server.kv.consul.TransactionResult;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import dev.roster.server.security.WritePriority;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** {@code /v1/kv}. */
public final class KvEndpoints {

    private static final String PATH = "/v1/kv/";
    private static final String NO_KEY = "Missing key name";
    private static final Response NOT_FOUND = Responses.EMPTY.withStatus(404);
    private static final Pattern SPARE_SLASHES = Pattern.compile("^/+|(?<=/)/+");

    private static final Operation GET = Operation.read("kv.get");
    private static final Operation PUT = Operation.write("kv.put", "key.put");
    private static final Operation DELETE = Operation.write("kv.delete", "key.delete")
            .prioritized(WritePriority.INCIDENT).blocking();
    private static final Operation DELETE_TREE = Operation.audited("kv.delete-tree", "key.delete-prefix")
            .prioritized(WritePriority.INCIDENT)
            .needs(Tree.WRITE).blocking();

    private final Entries entries;
    private final EntryTransactions transactions;
    private final BlockingReads reads;

    public KvEndpoints(Entries entries, EntryTransactions transactions, BlockingReads reads) {
        this.entries = entries;
        this.transactions = transactions;
        this.reads = reads;
    }

    /** Returns the endpoints. */
    public List<Endpoint> all() {
        return List.of(Endpoint.async("GET", PATH, GET, this::get),
                Endpoint.of("PUT", PATH, PUT, this::put).about(KvEndpoints::target),
                new Endpoint("DELETE", PATH, request -> request.has("recurse") ? DELETE_TREE : DELETE,
                        KvEndpoints::target,
                        (caller, request) -> completedFuture(delete(caller, request))));
    }

    private static Map<String, String> target(Request request) {
        return Map.of("tree", Tree.Kind.CONSUL.label(), request.has("recurse") ? "prefix" : "key",
                KeyText.of(request.rest().getBytes(UTF_8)));
    }

    /** Consul redirects a path with spare slashes to the one without them, and readers follow. */
    private CompletableFuture<Response> get(Caller caller, Request request) {
        String key = SPARE_SLASHES.matcher(request.rest()).replaceAll("");
        if (request.has("keys")) {
            // Consul has always taken this spelling too.
            String separator = request.text(request.has("separator") ? "separator" : "seperator");
            return reads.answer(request, () -> entries.names(caller, key, separator),
                    names -> (names.isEmpty() && !key.isEmpty())
                            ? NOT_FOUND
                            : BlockingReads.listOf(names, JsonGenerator::writeString));
        }
        if (request.has("recurse")) {
            return reads.answer(request, () -> entries.list(caller, key), KvEndpoints::reply);
        }
        if (key.isEmpty()) {
            throw new ConsulError(400, NO_KEY);
        }
        return reads.answer(request, () -> entries.find(caller, key),
                found -> (request.has("raw") && !found.isEmpty())
                        ? Responses.raw(found.getFirst().bytes())
                        : reply(found));
    }

    private static Response reply(List<Entry> found) {
        return found.isEmpty() ? NOT_FOUND : BlockingReads.listOf(found, EntryJson::write);
    }

    private Response put(Caller caller, Request request) {
        String condition = oneOf(request, "cas", "acquire", "release");
        Verb verb = switch (condition) {
            case "cas" -> Verb.CAS;
            case "acquire" -> Verb.LOCK;
            case "release" -> Verb.UNLOCK;
            default -> Verb.SET;
        };
        EntryJson.checkSize(request.body().length);
        return take(caller, Step.of(verb, request.requireRest(NO_KEY), request.body(), request.unsigned("flags"),
                request.unsigned("cas"), request.text(verb == Verb.LOCK ? "acquire" : "release")));
    }

    private Response delete(Caller caller, Request request) {
        Verb verb = switch (oneOf(request, "cas", "recurse")) {
            case "cas" -> Verb.DELETE_CAS;
            case "recurse" -> Verb.DELETE_TREE;
            default -> Verb.DELETE;
        };
        String key = verb == Verb.DELETE_TREE ? request.rest() : request.requireRest(NO_KEY);
        return take(caller, Step.of(verb, key, new byte[0], 0, request.unsigned("cas"), ""));
    }

    /** Returns which of some mutually exclusive parameters a request has, empty if none. */
    private static String oneOf(Request request, String... names) {
        List<String> given = Stream.of(names).filter(request::has).toList();
        if (given.size() > 1) {
            throw new ConsulError(400, "Conflicting flags: " + String.join(" and ", given));
        }
        return given.isEmpty() ? "" : given.getFirst();
    }

    /** Rejects extra slashes: scripts send them for unset variables, and the cleaned path could match too much. */
    private Response take(Caller caller, Step step) {
        if (SPARE_SLASHES.matcher(step.key()).find()) {
            throw ConsulError.invalid("key", step.key(), "a name before each slash");
        }
        List<TransactionResult.Failure> failures = transactions.commit(caller, List.of(step), false).failures();
        if (!failures.isEmpty() && failures.getFirst().reason() == TransactionResult.Reason.NO_SESSION) {
            throw new ConsulError(500, EntryJson.explain(step, failures.getFirst()));
        }
        return Responses.of(failures.isEmpty());
    }
}
