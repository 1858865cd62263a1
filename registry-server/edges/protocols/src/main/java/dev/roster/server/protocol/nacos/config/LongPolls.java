package dev.roster.server.protocol.nacos.config;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.ItemSignals.Subscription;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The long poll of 1.x clients: they send all their md5 values, and it returns when one differs. Thread-safe. */
final class LongPolls {

    private static final String FIELD = "Listening-Configs";
    private static final String TIMEOUT = "Long-Pulling-Timeout";
    private static final String END_OF_ENTRY = "\u0001";
    private static final String END_OF_WORD = "\u0002";

    /** How long before the client's timeout the response is sent. */
    private static final int MARGIN_MILLIS = 500;
    /** Limit (Nacos): Wait of a long poll, in milliseconds. */
    private static final int MAX_WAIT_MILLIS = 120_000;

    private final Configs configs;
    private final ItemSignals signals;
    private final Executor readers;

    private record Entry(String dataId, String group, String md5, String tenant) {

        static Entry parse(String text) {
            String[] words = text.split(END_OF_WORD, 5);
            if (words.length < 3 || words.length > 4) {
                throw new InvalidArgumentException(FIELD, null,
                        "entries of the form dataId%02group%02md5[%02tenant]%01");
            }
            return new Entry(words[0], words[1], words[2], words.length == 4 ? words[3] : "");
        }
    }

    LongPolls(Configs configs, ItemSignals signals, Executor readers) {
        this.configs = configs;
        this.signals = signals;
        this.readers = readers;
    }

    Call<Response> call() {
        return Call.http("POST", "/v1/cs/configs/listener", Operation.read("config.poll").lasting(), this::poll)
                .withTenant(fields -> Entry.parse(fields.required(FIELD).split(END_OF_ENTRY, 2)[0]).tenant);
    }

    private CompletableFuture<Response> poll(Caller caller, Request request) {
        Map<NacosName, String> known = known(request);
        long waitMillis = waitMillis(request);
        CompletableFuture<Response> answer = new CompletableFuture<>();
        var _ = configs.read(caller, request, Configs.client(request, Map.of()), reading -> reading)
                .thenAcceptAsync(reading -> {
                    if (waitMillis > 0) {
                        follow(caller, request, reading, known, answer);
                    } else {
                        answer.complete(reply(request.tenant(), configs.changed(reading, known)));
                    }
                }, readers)
                .whenComplete((_, failure) -> Optional.ofNullable(failure).ifPresent(answer::completeExceptionally));
        if (waitMillis > 0) {
            keep(request.peer(), known.size() * Configs.LISTENER_BYTES + request.peer().requestBytes(), waitMillis,
                    answer);
        }
        return answer;
    }

    private void follow(Caller caller, Request request, Reading first, Map<NacosName, String> known,
            CompletableFuture<Response> answer) {
        Recheck recheck = new Recheck(readers, () -> {
            List<NacosName> changed = configs.changed(first.again(), known);
            if (!changed.isEmpty()) {
                answer.complete(reply(request.tenant(), changed));
            }
        }, answer::completeExceptionally);
        if (!answer.isDone()) {
            Subscription subscription = signals.follow(Configs.readable(caller, request.namespace(), known.keySet()),
                    recheck);
            var _ = answer.whenComplete((_, _) -> subscription.cancel());
            recheck.run();
        }
    }

    /** Charges a poll's memory to its connection, and schedules its timeout. */
    private static void keep(Peer peer, long bytes, long waitMillis, CompletableFuture<Response> answer) {
        peer.hold(bytes);
        Future<?> timeout = peer.executor().schedule(() -> answer.complete(Responses.text("")), waitMillis,
                TimeUnit.MILLISECONDS);
        var _ = answer.whenComplete((_, _) -> {
            timeout.cancel(false);
            peer.release(bytes);
        });
    }

    private static Map<NacosName, String> known(Request request) {
        String text = request.fields().required(FIELD);
        Configs.requireRoom((int) text.chars().filter(c -> c == END_OF_ENTRY.charAt(0)).count());
        Map<NacosName, String> known = new LinkedHashMap<>();
        Stream.of(text.split(END_OF_ENTRY, -1)).filter(line -> !line.isBlank()).map(Entry::parse).forEach(entry -> {
            Configs.requireTenant(request, entry.tenant);
            NacosName.ifValid(entry.group, entry.dataId).ifPresent(name -> known.put(name, entry.md5));
        });
        return known;
    }

    private static long waitMillis(Request request) {
        int timeout = new Fields(Json.object().put(TIMEOUT, request.header(TIMEOUT))).number(TIMEOUT, 0,
                Integer.MAX_VALUE, 0);
        return Boolean.parseBoolean(request.header(TIMEOUT + "-No-Hangup"))
                ? 0
                : Math.min(timeout - MARGIN_MILLIS, MAX_WAIT_MILLIS);
    }

    private static Response reply(String tenant, List<NacosName> changed) {
        String end = (tenant.isEmpty() ? "" : END_OF_WORD + tenant) + END_OF_ENTRY;
        String text = changed.stream().map(name -> name.dataId() + END_OF_WORD + name.group() + end)
                .collect(Collectors.joining());
        return Responses.text(text.isEmpty() ? "" : URLEncoder.encode(text, StandardCharsets.UTF_8) + '\n');
    }
}
