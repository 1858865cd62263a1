package dev.roster.server.agent.relay;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.SavedList;
import dev.roster.server.agent.services.ConsulServices;
import dev.roster.server.registry.instance.AgentChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the host's Consul services back from the servers after a start without the agent's folder. It asks once with its
 * own token and with each caller's, until none is missing. Thread-safe.
 */
public final class ConsulRecovery {
    private static final Logger log = LoggerFactory.getLogger(ConsulRecovery.class);

    private final ConsulReports reports;
    private final ConsulServices services;
    private final SavedList<Boolean> store;
    private final Supplier<String> own;

    /** Credentials, and whether a server has responded to them. */
    private final Map<String, Boolean> asked = new ConcurrentHashMap<>();

    private volatile boolean isComplete;

    /** @param own gives the agent's own Authorization header, or "" */
    public ConsulRecovery(ConsulReports reports, ConsulServices services, AnswerCache store, Supplier<String> own) {
        this.reports = reports;
        this.services = services;
        this.store = new SavedList<>(store, "recovered-1", Boolean[].class);
        this.own = own;
        // The folder of an earlier release has only its services.
        save(this.store.read().stream().findFirst().orElse(!services.keys().isEmpty()));
    }

    /** @param waits whether to ask at once, because the caller's request is about the host's services */
    void noteCaller(String authorization, boolean waits) {
        if (!isComplete && asked.size() < ConsulServices.MAX_SERVICES && asked.putIfAbsent(authorization, false) == null
                && waits) {
            var _ = ask(authorization);
        }
    }

    /** Asks with the credentials that have had no response. Call it periodically. */
    public void retry() {
        store.flush();
        if (isComplete) {
            return;
        }
        try {
            String token = own.get();
            if (!token.isEmpty()) {
                asked.putIfAbsent(token, false);
            }
        } catch (UncheckedIOException e) {
            log.debug("The agent's token cannot be read", e);
        }
        for (Map.Entry<String, Boolean> caller : asked.entrySet()) {
            if (isComplete || (!caller.getValue() && !ask(caller.getKey()))) {
                return;
            }
        }
    }

    /** Returns whether a server has responded. */
    private boolean ask(String authorization) {
        List<String> known = services.keys().stream().map(key -> String.join("/", key)).toList();
        try {
            reports.recover(new AgentChecks.RecoveryRequest(known), authorization)
                    .ifPresent(recovery -> apply(recovery, authorization));
            asked.replace(authorization, true);
            return true;
        } catch (IOException e) {
            log.debug("Could not ask for the host's Consul services", e);
            return false;
        }
    }

    private void apply(AgentChecks.Recovery recovery, String authorization) {
        for (AgentChecks.Recovered instance : recovery.instances()) {
            log.info("The agent resumes the instance {} of {}", instance.instance(), instance.service());
            services.resume(instance, authorization);
        }
        recovery.removed().forEach(instance -> log.warn(
                "The instance {} is deregistered, because its check was lost with the agent's folder: register it again",
                instance));
        if (recovery.complete()) {
            services.flush();
            save(true);
            asked.clear();
        }
    }

    private void save(boolean complete) {
        isComplete = complete;
        var _ = store.write(List.of(complete));
        store.flush();
    }
}
