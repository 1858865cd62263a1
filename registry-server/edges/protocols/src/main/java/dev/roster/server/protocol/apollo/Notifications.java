package dev.roster.server.protocol.apollo;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.ItemSignals.Subscription;
import dev.roster.server.config.apollo.ApolloClient;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.port.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The long poll that notifies clients of changed namespaces. A notification id is a store revision. Any id other than
 * the current one returns immediately, even a higher one: it comes from Apollo itself, or from before a restore.
 * Thread-safe.
 */
public final class Notifications {

    /** Limit (Apollo): Namespaces in one long poll. */
    private static final int MAX_NAMESPACES = 200;

    /** Approximate memory per watched item. */
    private static final long ITEM_BYTES = 500;

    /** Clients wait for 90 s. */
    private static final long HOLD_SECONDS = 60;

    private final ApolloConfigs configs;
    private final ItemSignals signals;
    private final Executor readers;

    record Notification(String namespaceName, long notificationId, Messages messages) {}

    record Messages(Map<String, Long> details) {}

    /**
     * Creates the endpoint.
     *
     * @param readers runs at most one task per poll, which may block
     */
    public Notifications(ApolloConfigs configs, ItemSignals signals, Executor readers) {
        this.configs = configs;
        this.signals = signals;
        this.readers = readers;
    }

    /** Subscribes before it reads, so that no change is missed in between. */
    CompletableFuture<Response> poll(Peer peer, ApolloClient client, String notifications) {
        Map<String, Long> known = parse(notifications);
        List<ItemKey> items = known.keySet().stream().flatMap(name -> configs.candidates(client, name).stream())
                .toList();
        CompletableFuture<Boolean> woken = new CompletableFuture<>();
        CompletableFuture<Response> answer = woken.thenApplyAsync(
                _ -> changes(client, known).orElse(Responses.NOT_MODIFIED),
                readers);
        Future<?> timeout = peer.executor().schedule(() -> woken.complete(true), HOLD_SECONDS, TimeUnit.SECONDS);
        Subscription subscription = signals.followInAnyCase(items, () -> woken.complete(true));
        peer.hold(items.size() * ITEM_BYTES);
        var _ = answer.whenComplete((_, _) -> {
            subscription.cancel();
            timeout.cancel(false);
            peer.release(items.size() * ITEM_BYTES);
        });
        try {
            changes(client, known).ifPresent(answer::complete);
        } catch (RuntimeException e) {
            // Any failure must cancel the subscription.
            answer.completeExceptionally(e);
        }
        return answer;
    }

    private Optional<Response> changes(ApolloClient client, Map<String, Long> known) {
        List<Notification> changes = new ArrayList<>();
        configs.lastChanges(client, known.keySet()).forEach((name, id) -> {
            if (!id.equals(known.get(name))) {
                changes.add(new Notification(name, id,
                        new Messages(Map.of(String.join("+", client.app(), client.cluster(), name), id))));
            }
        });
        return changes.isEmpty() ? Optional.empty() : Optional.of(Responses.json(changes));
    }

    private static Map<String, Long> parse(String notifications) {
        try {
            JsonNode list = OpenApiRequest.JSON.readTree(notifications);
            if (!list.isArray() || list.isEmpty() || list.size() > MAX_NAMESPACES) {
                throw malformed();
            }
            Map<String, Long> known = new HashMap<>();
            for (JsonNode one : list) {
                known.merge(ApolloName.plain(one.required("namespaceName").asString()),
                        one.path("notificationId").asLong(-1), Math::min);
            }
            return known;
        } catch (JacksonException e) {
            throw malformed();
        }
    }

    private static ProblemException malformed() {
        return ProblemException.invalidArgument("notifications", null,
                "a JSON list of 1 to " + MAX_NAMESPACES + " objects with namespaceName and notificationId");
    }
}
