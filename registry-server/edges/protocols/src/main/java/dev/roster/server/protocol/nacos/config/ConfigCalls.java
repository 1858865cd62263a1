package dev.roster.server.protocol.nacos.config;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The calls of Nacos' {@code ConfigService}. */
public final class ConfigCalls implements Calls {

    private static final Operation FUZZY_WATCH = Operation.read("config.fuzzy-watch");

    private static final int NOT_FOUND = 300;
    private static final int CONFLICT = 409;

    private final Configs configs;
    private final BetaEndpoints betas;
    private final ItemSignals signals;
    private final Executor readers;

    /**
     * Creates the calls.
     *
     * @param readers runs tasks that may block: one at a time for each call or pattern
     */
    public ConfigCalls(NacosItems items, NacosPublisher publisher, NacosBetas betas, ItemSignals signals,
            FairCpuExecutor heavy,
            Executor readers, MeterRegistry meters, CallPipeline gate) {
        this.configs = new Configs(items, publisher, heavy, readers, meters, gate);
        this.betas = new BetaEndpoints(configs, betas);
        this.signals = signals;
        this.readers = readers;
    }

    @Override
    public List<Call<ObjectNode>> rpcs() {
        return List.of(Call.rpc("ConfigQueryRequest", "ConfigQueryResponse", Configs.GET, this::query),
                Call.rpc("ConfigPublishRequest", "ConfigPublishResponse", Configs.PUBLISH, this::publish),
                Call.rpc("ConfigRemoveRequest", "ConfigRemoveResponse", Configs.REMOVE, this::remove),
                Call.rpc("ConfigBatchListenRequest", "ConfigChangeBatchListenResponse", Configs.LISTEN,
                        (caller, request) -> listeners(request).listen(caller, request))
                        .withTenant(Listeners::tenant),
                Call.rpc("ConfigFuzzyWatchRequest", "ConfigFuzzyWatchResponse", FUZZY_WATCH,
                        (caller, request) -> listeners(request).watch(caller, request))
                        .withTenant(fields -> NamePattern.watched(fields).tenant()));
    }

    @Override
    public List<Call<Response>> endpoints() {
        return Stream
                .of(new ConfigEndpoints(configs, betas).calls(), betas.calls(), new HistoryEndpoints(configs).calls(),
                        List.of(new LongPolls(configs, signals, readers).call()))
                .flatMap(List::stream).toList();
    }

    @Override
    public Set<String> abilities() {
        return Set.of("fuzzyWatch");
    }

    private CompletableFuture<ObjectNode> query(Caller caller, Request request) {
        NacosName name = Configs.name(request.fields());
        return configs.read(caller, request, Configs.client(request, request.connection().labels()),
                reading -> configs.answer(reading,
                        reading.find(name).map(found -> configs.delivered(reading, found)).orElseThrow(
                                () -> new NacosError(ProblemKind.CONFIG_NOT_FOUND, NOT_FOUND, Configs.NOT_FOUND))));
    }

    private CompletableFuture<ObjectNode> publish(Caller caller, Request request) {
        if (!configs.publish(caller, request, request.fields().object("additionMap"))) {
            throw new NacosError(ProblemKind.CONFLICT, CONFLICT, Configs.CAS_FAILED);
        }
        return completedFuture(Json.object());
    }

    private CompletableFuture<ObjectNode> remove(Caller caller, Request request) {
        configs.remove(caller, request);
        return completedFuture(Json.object());
    }

    private Listeners listeners(Request request) {
        return request.connection().state(Listeners.class, connection -> {
            Listeners listeners = new Listeners(connection, configs, signals, readers);
            connection.onEnd(_ -> listeners.close());
            return listeners;
        });
    }
}
