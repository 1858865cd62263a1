package dev.roster.server.protocol.nacos.config;

import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Paging;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** The versions of an item as Nacos' history. There, an update or a deletion carries the content that it replaced. */
final class HistoryEndpoints {
    private static final Operation HISTORY = Operation.read("config.history");

    private final Configs configs;

    /** @param operation I, U or D, for insert, update and delete */
    private record Entry(Document change, String operation, Document content) {}

    HistoryEndpoints(Configs configs) {
        this.configs = configs;
    }

    List<Call<Response>> calls() {
        List<Call<Response>> calls = new ArrayList<>();
        for (String root : List.of("/v1/cs/history", "/v2/cs/history", "/v3/admin/cs/history")) {
            calls.add(call(root, (request, reading) -> request.fields().has("search")
                    ? list(request, reading)
                    : detail(request, reading, request.fields().required("nid")::equals)));
            calls.add(call(root + "/list", HistoryEndpoints::list));
            calls.add(call(root + "/previous", (request, reading) -> detail(request, reading, _ -> true)));
            calls.add(call(root + "/configs", (request, reading) -> reading.names(_ -> true).stream()
                    .flatMap(name -> reading.find(name).stream()).map(found -> ConfigEndpoints.describe(request, found))
                    .toList()));
        }
        return calls;
    }

    private Call<Response> call(String path, BiFunction<Request, Reading, Object> work) {
        return Call.http("GET", path, HISTORY,
                (caller, request) -> configs.read(caller, request, GrayClient.UNKNOWN, reading -> {
                    Object data = work.apply(request, reading);
                    return (path.startsWith("/v1/") ? Responses.json(data) : Responses.result(data))
                            .withHeader("Cache-Control", "no-store");
                }));
    }

    private static ObjectNode list(Request request, Reading reading) {
        return Paging.read(request.fields()).of(entries(request, reading), entry -> json(request, entry));
    }

    private ObjectNode detail(Request request, Reading reading, Predicate<String> id) {
        Entry entry = entries(request, reading).stream()
                .filter(one -> id.test(Long.toString(one.change.entry().version()))).findFirst()
                .orElseThrow(() -> new NacosError(ProblemKind.NOT_FOUND, ConfigEndpoints.NOT_FOUND,
                        "The history of this configuration has no such entry"));
        return json(request, entry).put("content", reading.content(entry.content)).put("md5",
                configs.md5(reading, entry.content));
    }

    /** Leaves out the oldest version if the content that it replaced is no longer kept. */
    private static List<Entry> entries(Request request, Reading reading) {
        List<Entry> entries = new ArrayList<>();
        Document before = null;
        for (Document version : reading.history(Configs.name(request.fields())).reversed()) {
            if (before == null ? reading.isFirst(version) : isDeletion(before)) {
                entries.add(new Entry(version, "I", version));
            } else if (before != null) {
                entries.add(new Entry(version, isDeletion(version) ? "D" : "U", before));
            }
            before = version;
        }
        return entries.reversed();
    }

    private static boolean isDeletion(Document version) {
        return version.entry().action() == ReleaseEntry.Action.DELETED;
    }

    private static ObjectNode json(Request request, Entry entry) {
        ReleaseEntry change = entry.change.entry();
        return ConfigEndpoints.describe(request, entry.change).put("opType", entry.operation)
                .put("srcUser", change.publishedBy()).put("publishType", "formal")
                .put("createTime", change.publishedAt().toEpochMilli())
                .put("lastModifiedTime", change.publishedAt().toString());
    }
}
