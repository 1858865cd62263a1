package dev.roster.server.protocol.nacos.config;

import dev.roster.server.admission.CallerQuota;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosItems.Document;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.nacos.NacosPublisher.Edit;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** What gRPC and HTTP have in common: requests become reads and changes of items. Thread-safe. */
final class Configs {

    static final Operation GET = Operation.read("config.get");
    static final Operation LISTEN = Operation.read("config.listen");
    static final Operation PUBLISH = Operation.audited("config.publish", "config.publish").blocking();
    static final Operation REMOVE = Operation.audited("config.remove", "config.delete")
            .prioritized(WritePriority.MAKING_ROOM).blocking();

    static final String NOT_FOUND = "config data not exist";
    static final String CAS_FAILED = "The content has another md5 than casMd5; get it again";

    /**
     * Limit (Nacos): Listeners of a connection or long poll; each request names one tenant.
     *
     * <p>Maximum names that one connection or long poll listens to. Java's client opens another at 3,000.
     */
    static final int MAX_LISTENERS = 10_000;

    /** Approximate memory per listener. */
    static final long LISTENER_BYTES = 2048;

    /** Lock stripes: enough that different names seldom contend. */
    private static final int TURNS = 1024;

    /** What a client puts before the labels of {@code nacos.app.conn.labels}. */
    private static final String OWN_LABEL = "app_";

    private final NacosItems items;
    private final NacosPublisher publisher;
    private final FairCpuExecutor heavy;
    private final Executor readers;
    private final Counter withheld;
    private final CallPipeline gate;
    private final ConfigContents contents = new ConfigContents();

    /**
     * In Nacos the last writer wins, and clients do not retry. So writers of one name are serialized here, and only
     * writers at different members can conflict.
     */
    private final List<Lock> turns = Stream.<Lock>generate(() -> new ReentrantLock(true)).limit(TURNS).toList();

    Configs(NacosItems items, NacosPublisher publisher, FairCpuExecutor heavy, Executor readers, MeterRegistry meters,
            CallPipeline gate) {
        this.gate = gate;
        this.items = items;
        this.publisher = publisher;
        this.heavy = heavy;
        this.readers = readers;
        this.withheld = Counter.builder("roster.protocol.nacos.config.withheld")
                .description("Items withheld from Nacos listeners and searches")
                .register(meters);
    }

    /** Returns the name in a request, which must not ask for a variant of it. */
    static NacosName name(Fields fields) {
        refuseVariant("tag", fields.text("tag"));
        refuseVariant("beta", fields.flag("beta", false) ? "true" : "");
        return nameOfAnyVariant(fields);
    }

    static NacosName nameOfAnyVariant(Fields fields) {
        return new NacosName(group(fields, NacosName.DEFAULT_GROUP), fields.required("dataId"));
    }

    static String group(Fields fields, String absent) {
        return fields.text("group", fields.text("groupName", absent));
    }

    /** Returns the client's identity, for gray releases. */
    static GrayClient client(Request request, Map<String, String> connectionLabels) {
        Map<String, String> labels = new HashMap<>(Map.of("AppName", request.header("Client-AppName")));
        connectionLabels.forEach((name, value) -> labels
                .put(name.startsWith(OWN_LABEL) ? name.substring(OWN_LABEL.length()) : name, value));
        // It differs between the connections of one client, which must all get the same.
        labels.remove("taskId");
        return GrayClient.at(request.clientIp(), labels);
    }

    /** Rejects a listener whose tenant differs from the one that the request was authorized for. */
    static void requireTenant(Request request, String tenant) {
        if (!tenant.equals(request.tenant())) {
            throw new InvalidArgumentException("tenant", tenant, "the same tenant for all listeners of a request");
        }
    }

    /** Returns all items that some names may mean, as far as the caller may read them. */
    static List<ItemKey> readable(Caller caller, NamespaceName namespace, Collection<NacosName> names) {
        return names.stream().flatMap(name -> name.items(namespace).stream())
                .filter(item -> caller.may(Role.READER, item.place())).toList();
    }

    static void requireRoom(int listeners) {
        if (listeners > MAX_LISTENERS) {
            throw new InvalidArgumentException("listeners", listeners,
                    "at most " + MAX_LISTENERS + " for a connection or long poll");
        }
    }

    /** Reads linearizably, on a thread that may block: a client drops its own copy if an item is reported missing. */
    <T> CompletableFuture<T> read(Caller caller, Request request, GrayClient client, Function<Reading, T> work) {
        return items.read(caller, request.namespace(), client).thenApplyAsync(work, readers);
    }

    String md5(Reading reading, Document document) {
        return contents.md5(reading, document);
    }

    ConfigContents contents() {
        return contents;
    }

    /** Returns the names whose md5 differs from the client's. Omits those it cannot read, or it would retry forever. */
    List<NacosName> changed(Reading reading, Map<NacosName, String> known) {
        return known.keySet().stream()
                .filter(name -> unlessWithheld(() -> reading.find(name)
                        .map(found -> compared(reading, found, known.getOrDefault(name, ""))).orElse(""))
                        .filter(md5 -> !md5.equals(known.get(name))).isPresent())
                .toList();
    }

    /** Records which content a listener reports to have, and returns the md5 of the one that it should have. */
    private String compared(Reading reading, Document document, String reported) {
        String md5 = md5(reading, document);
        note(reading, document,
                new ProtocolReads.Version(md5.equals(reported) ? document.entry().version() : 0, true, reported));
        return md5;
    }

    /** Records that a document is sent to a client, and returns it. */
    Document delivered(Reading reading, Document document) {
        note(reading, document, new ProtocolReads.Version(document.entry().version(), false, md5(reading, document)));
        return document;
    }

    private void note(Reading reading, Document document, ProtocolReads.Version version) {
        GrayClient client = reading.client();
        gate.reads(reading.caller())
                .declaring(Request.application(client.labels().getOrDefault("AppName", "")), client.address())
                .read(document.item().place(), version);
    }

    /** Reads one of many items; a denial must not fail the response for the others. */
    <T> Optional<T> unlessWithheld(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (ForbiddenException | SecretException e) {
            withheld.increment();
            return Optional.empty();
        }
    }

    /** Returns a configuration as gRPC and the client API v3 give it. Its content is already encoded. */
    ObjectNode answer(Reading reading, Document document) {
        return withAttributes(Json.object().putRawValue("content", contents.json(reading, document)), reading,
                document);
    }

    /** Returns the same for a search, whose many documents must not fill the cache. */
    ObjectNode searchResult(Reading reading, Document document) {
        return withAttributes(Json.object().put("content", reading.content(document)), reading, document);
    }

    private ObjectNode withAttributes(ObjectNode content, Reading reading, Document document) {
        return content.put("md5", md5(reading, document))
                .put("contentType", document.type().word())
                .put("lastModified", document.entry().publishedAt().toEpochMilli()).put("beta", document.gray());
    }

    /**
     * Publishes, and waits for it.
     *
     * @param additions the fields other than name and content
     * @return false if {@code casMd5} is not that of the content
     */
    boolean publish(Caller caller, Request request, Fields additions) {
        for (String variant : List.of("tag", "grayName")) {
            refuseVariant(variant, additions.text(variant, request.header(variant)));
        }
        if (additions.has("encryptedDataKey")) {
            throw new InvalidArgumentException("encryptedDataKey", null,
                    "none: take the encryption plugin out, and mark values with " + SecretText.MARK);
        }
        Fields fields = request.fields();
        Edit edit = new Edit(name(fields), fields.required("content"), additions.text("type"), additions.text("desc"),
                fields.text("casMd5", request.header("casMd5")));
        Lock turn = turns.get(Math.floorMod(Objects.hash(request.namespace(), edit.name()), TURNS));
        turn.lock();
        try {
            String betaIps = additions.text("betaIps", request.header("betaIps"));
            if (!betaIps.isBlank()) {
                Reading reading = items.read(caller, request.namespace(), GrayClient.UNKNOWN).join();
                List<String> addresses = Stream.of(betaIps.split(",")).map(String::strip).toList();
                return inTurn(caller, () -> publisher.publishBeta(caller, reading, edit, addresses));
            }
            return inTurn(caller, () -> publisher.publish(caller, request.namespace(), edit));
        } finally {
            turn.unlock();
        }
    }

    /** Removes, and waits for it. */
    void remove(Caller caller, Request request) {
        publisher.remove(caller, request.namespace(), name(request.fields()));
    }

    /** Validating a document is CPU-heavy. The audit context is carried over to the executor's thread. */
    private boolean inTurn(Caller caller, Supplier<Boolean> change) {
        Optional<AuditContext.Act> act = AuditContext.current();
        try {
            return heavy.call(CallerQuota.holder(caller),
                    () -> act.isPresent()
                            ? AuditContext.during(act.get(), change)
                            : AuditContext.outside(change));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    /** Ignoring it would give all clients what was meant for a few. */
    private static void refuseVariant(String field, String value) {
        if (!value.isEmpty()) {
            throw new InvalidArgumentException(field, value, "none: begin a gray release in Roster instead");
        }
    }
}
