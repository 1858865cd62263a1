package dev.roster.server.admission;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The limits on concurrent requests and streams per caller and per namespace, shared by all edges. */
public record ConcurrencyLimits(CallerQuota callerRequests, CallerQuota callerStreams, NamespaceLoad namespaceRequests,
        NamespaceLoad namespaceStreams) {

    private static final Duration RETRY_REQUEST = Duration.ofSeconds(1);

    private static final Duration RETRY_STREAM = Duration.ofSeconds(5);

    /** Takes the limits of one caller; those of a namespace come from its quota. */
    public static ConcurrencyLimits of(int maxRequests, int maxStreams, Quotas quotas, MeterRegistry meters) {
        return new ConcurrencyLimits(new CallerQuota("requests", maxRequests, RETRY_REQUEST, meters),
                new CallerQuota("streams", maxStreams, RETRY_STREAM, meters),
                new NamespaceLoad("requests", quotas, NamespaceQuota::requests, RETRY_REQUEST, meters),
                new NamespaceLoad("streams", quotas, NamespaceQuota::streams, RETRY_STREAM, meters));
    }

    /** Takes the quota of caller and namespace, both or neither, and returns what releases it. */
    Runnable take(Call.Quota quota, Caller caller, @Nullable NamespaceName namespace) {
        CallerQuota ofCaller = quota == Call.Quota.STREAM ? callerStreams : callerRequests;
        NamespaceLoad load = quota == Call.Quota.STREAM ? namespaceStreams : namespaceRequests;
        String holder = CallerQuota.holder(caller);
        ofCaller.take(holder);
        try {
            Runnable ofNamespace = namespace == null || quota == Call.Quota.CALLER ? () -> {} : load.take(namespace);
            return () -> {
                ofCaller.give(holder);
                ofNamespace.run();
            };
        } catch (RuntimeException e) {
            ofCaller.give(holder);
            throw e;
        }
    }
}
