package dev.roster.server.protocol.nacos.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.inventory.ProtocolReads.Reader;
import dev.roster.server.inventory.ProtocolReads.Version;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the clients of a configuration at all members, each with the md5 that it has. Thread-safe. */
final class ListenerEndpoints implements Calls {
    private static final Operation LIST = Operation.read("config.listeners").blocking();

    private final NacosItems items;
    private final ProtocolReaders readers;

    ListenerEndpoints(NacosItems items, ProtocolReaders readers) {
        this.items = items;
        this.readers = readers;
    }

    @Override
    public List<Call<Response>> endpoints() {
        // The spelling in v1 is Nacos'.
        return List.of(
                Call.http("GET", "/v1/cs/configs/listener", LIST, (caller, request) -> completedFuture(
                        Responses.json(
                                Map.of("collectStatus", 200, "lisentersGroupkeyStatus", digests(caller, request))))),
                Call.http("GET", "/v3/admin/cs/config/listener", LIST, (caller, request) -> completedFuture(
                        Responses.result(Map.of("queryType", "config", "listenersStatus", digests(caller, request))))));
    }

    private Map<String, String> digests(Caller caller, Request request) {
        Reading reading = items.read(caller, request.namespace(), GrayClient.UNKNOWN).join();
        return reading.find(Configs.name(request.fields())).map(found -> digests(reading, found)).orElse(Map.of());
    }

    /** Of several clients at one address, the last one seen counts. */
    private Map<String, String> digests(Reading reading, Document document) {
        Map<Long, Boolean> shown = new HashMap<>();
        Map<String, String> byAddress = new TreeMap<>();
        for (Reader reader : readers.of(reading.caller(), document.item().place()).readers().stream()
                .sorted(Comparator.comparing(Reader::lastSeen)).toList()) {
            Version version = reader.version();
            if (version != null && reader.client().protocol().equals(Protocol.NACOS.label())) {
                boolean visible = shown.computeIfAbsent(version.number(),
                        number -> reading.showsDigest(document, number));
                byAddress.put(reader.client().address(), visible ? version.digest() : "");
            }
        }
        return byAddress;
    }
}
