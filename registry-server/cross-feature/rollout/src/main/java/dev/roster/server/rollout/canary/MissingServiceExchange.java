package dev.roster.server.rollout.canary;

import dev.roster.server.cluster.Peers;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.registry.health.MissingServices.Dependency;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.MemberQuery;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/**
 * Sends the calls that found no instance to all members, so that overviews need not wait for other members. What a
 * member misses comes again with the application's next report. Thread-safe.
 */
public final class MissingServiceExchange {
    private static final int MAX_PER_MESSAGE = 1000;

    private final MissingServices missing;
    private final MemberQuery members;
    private final Set<Dependency> unsent = ConcurrentHashMap.newKeySet();

    /** @param reachable whether a member is worth calling */
    public MissingServiceExchange(MissingServices missing, Peers peers, Predicate<String> reachable) {
        this.missing = missing;
        this.members = new MemberQuery("missing-services", peers, reachable, (request, _) -> {
            for (int left = request.count("dependencies"); left > 0; left--) {
                missing.add(new Dependency(MemberQuery.readService(request), new ServiceName(request.text("caller"))));
            }
        });
    }

    void add(Dependency dependency) {
        if (missing.add(dependency)) {
            unsent.add(dependency);
        }
    }

    /** Sends what is new, and forgets what is old. Call every few seconds on each member; blocks for at most two a message. */
    public void round() {
        missing.expire();
        for (List<Dependency> batch : unsent.stream().gather(Gatherers.windowFixed(MAX_PER_MESSAGE)).toList()) {
            batch.forEach(unsent::remove);
            members.ask(request -> {
                request.count(batch.size());
                batch.forEach(one -> MemberQuery.writeService(request, one.service()).text(one.caller().value()));
            }, _ -> true);
        }
    }
}
