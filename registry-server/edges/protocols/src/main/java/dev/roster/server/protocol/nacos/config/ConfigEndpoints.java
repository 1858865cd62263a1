package dev.roster.server.protocol.nacos.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.Publication;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Paging;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Configuration in the open API v1, v2 and v3. Thread-safe. */
final class ConfigEndpoints {

    private static final String V1 = "/v1/cs/configs";
    private static final String V2 = "/v2/cs/config";
    private static final String V3 = "/v3/admin/cs/config";

    private static final Operation SEARCH = Operation.read("config.search");

    static final int NOT_FOUND = 20_004;
    private static final int CONFLICT = 20_005;

    /** Limit (Nacos): Characters on a page of a configuration search. */
    private static final int MAX_PAGE_CHARACTERS = 2 * Publication.MAX_CONTENT_BYTES;

    private final Configs configs;
    private final BetaEndpoints betas;

    ConfigEndpoints(Configs configs, BetaEndpoints betas) {
        this.betas = betas;
        this.configs = configs;
    }

    List<Call<Response>> calls() {
        return List.of(
                Call.http("GET", V1, Configs.GET, this::getV1)
                        .withOperation(fields -> fields.has("search") ? SEARCH : Configs.GET),
                Call.http("GET", V2, Configs.GET,
                        (caller, request) -> deliver(caller, request,
                                (reading, found) -> Responses.result(configs.contents().json(reading, found)))),
                Call.http("GET", "/v3/client/cs/config", Configs.GET,
                        (caller, request) -> deliver(caller, request,
                                (reading, found) -> Responses.result(configs.answer(reading, found)))),
                Call.http("GET", V3, Configs.GET, (caller, request) -> detail(caller, request, Responses::result)),
                Call.http("GET", V3 + "/list", SEARCH, (caller, request) -> search(caller, request, Responses::result)),
                publish(V1, Responses.json(true)), publish(V2, Responses.result(true)),
                publish(V3, Responses.result(true)),
                remove(V1, Responses.json(true))
                        .withOperation(fields -> fields.flag("beta", false) ? BetaEndpoints.STOP : Configs.REMOVE),
                remove(V2, Responses.result(true)),
                remove(V3, Responses.result(true)));
    }

    private Call<Response> publish(String path, Response done) {
        return Call.http("POST", path, Configs.PUBLISH, (caller, request) -> {
            if (!configs.publish(caller, request, request.fields())) {
                throw new NacosError(ProblemKind.CONFLICT, CONFLICT, Configs.CAS_FAILED);
            }
            return completedFuture(done);
        });
    }

    private Call<Response> remove(String path, Response done) {
        return Call.http("DELETE", path, Configs.REMOVE, (caller, request) -> {
            if (path.equals(V1) && request.fields().flag("beta", false)) {
                return betas.stopV1(caller, request);
            }
            configs.remove(caller, request);
            return completedFuture(done);
        });
    }

    private CompletableFuture<Response> getV1(Caller caller, Request request) {
        if (request.fields().flag("beta", false)) {
            return betas.getV1(caller, request);
        }
        if (request.fields().has("search")) {
            return search(caller, request, Responses::json);
        }
        return request.fields().text("show").equals("all")
                ? detail(caller, request, Responses::json)
                : deliver(caller, request, this::raw);
    }

    /** Always plain text, so that no browser runs what was published as HTML. */
    private Response raw(Reading reading, Document found) {
        return configs.contents().text(reading, found).withHeader("Content-MD5", configs.md5(reading, found))
                .withHeader("Config-Type", found.type().word())
                .withHeader("Last-Modified", DateTimeFormatter.RFC_1123_DATE_TIME
                        .format(found.entry().publishedAt().atOffset(ZoneOffset.UTC)));
    }

    private CompletableFuture<Response> deliver(Caller caller, Request request,
            BiFunction<Reading, Document, Response> form) {
        NacosName name = Configs.name(request.fields());
        return read(caller, request, Configs.client(request, Map.of()),
                reading -> form.apply(reading, configs.delivered(reading, get(reading, name))));
    }

    /** Management reads return the current version, even during a gray release. */
    private CompletableFuture<Response> detail(Caller caller, Request request, Function<Object, Response> form) {
        NacosName name = Configs.name(request.fields());
        return read(caller, request, GrayClient.UNKNOWN, reading -> {
            Document found = get(reading, name);
            return form.apply(describe(request, found).setAll(configs.answer(reading, found)));
        });
    }

    private CompletableFuture<Response> search(Caller caller, Request request, Function<Object, Response> form) {
        Fields fields = request.fields();
        for (String filter : List.of("appName", "config_tags", "configTags", "config_detail", "configDetail", "type",
                "types")) {
            if (fields.has(filter)) {
                throw new InvalidArgumentException(filter, fields.text(filter), "none: search by dataId and group");
            }
        }
        NamePattern pattern = new NamePattern(request.tenant(), Configs.group(fields, "*"), fields.text("dataId", "*"));
        Paging paging = Paging.read(fields);
        return read(caller, request, GrayClient.UNKNOWN, reading -> {
            List<NacosName> names = reading.names(pattern::matches);
            ObjectNode page = paging.head(names.size());
            fill(page.putArray("pageItems"), request, reading,
                    paging.slice(names).flatMap(name -> reading.find(name).stream())
                            .toList());
            return form.apply(page);
        });
    }

    private void fill(ArrayNode page, Request request, Reading reading, List<Document> documents) {
        int characters = 0;
        for (Document document : documents) {
            ObjectNode item = describe(request, document);
            configs.unlessWithheld(() -> configs.searchResult(reading, document)).ifPresent(item::setAll);
            characters += item.path("content").asString("").length() + item.path("desc").asString("").length();
            if (characters > MAX_PAGE_CHARACTERS) {
                throw new InvalidArgumentException("pageSize", documents.size(),
                        "a smaller one: a page holds at most " + MAX_PAGE_CHARACTERS + " characters of content");
            }
            page.add(item);
        }
    }

    private CompletableFuture<Response> read(Caller caller, Request request, GrayClient client,
            Function<Reading, Response> work) {
        return configs.read(caller, request, client,
                reading -> work.apply(reading).withHeader("Cache-Control", "no-cache,no-store"));
    }

    private static Document get(Reading reading, NacosName name) {
        return reading.find(name)
                .orElseThrow(() -> new NacosError(ProblemKind.CONFIG_NOT_FOUND, NOT_FOUND, Configs.NOT_FOUND));
    }

    /** Includes group and tenant under both their v1 and v3 field names. */
    static ObjectNode describe(Request request, Document found) {
        return Json.object().put("id", Long.toString(found.entry().version()))
                .put("dataId", found.name().dataId()).put("group", found.name().group())
                .put("groupName", found.name().group())
                .put("tenant", request.tenant()).put("namespaceId", request.tenant()).put("type", found.type().word())
                .put("desc", found.details().description())
                .put("modifyTime", found.entry().publishedAt().toEpochMilli());
    }
}
