package dev.roster.server.admission;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What one caller and one namespace may have of this member at the same time, by whichever edge they come. */
public record ConcurrencyLimits(CallerQuota callerRequests, CallerQuota callerStreams, NamespaceLoad namespaceRequests,
        NamespaceLoad namespaceStreams) {

    /** Requests are short, but for those that wait. */
    private static final Duration RETRY_REQUEST = Duration.ofSeconds(1);

    /** Streams end now and then. */
    private static final Duration RETRY_STREAM = Duration.ofSeconds(5);

    /** Makes them with the limits of one caller; those of namespaces are in their quotas. */
    public static ConcurrencyLimits of(int maxRequests, int maxStreams, Quotas quotas, MeterRegistry meters) {
        return new ConcurrencyLimits(new CallerQuota("requests", maxRequests, RETRY_REQUEST, meters),
                new CallerQuota("streams", maxStreams, RETRY_STREAM, meters),
                new NamespaceLoad("requests", quotas, NamespaceQuota::requests, RETRY_REQUEST, meters),
                new NamespaceLoad("streams", quotas, NamespaceQuota::streams, RETRY_STREAM, meters));
    }

    /**
     * Takes one request from the shares of a caller and of a namespace.
     *
     * @param namespace as the path names it, null if it names none. A name that is none is refused by the handler, with the reason
     * @return gives it back; to be run once
     * @throws ProblemException if either has its share; nothing is taken then
     */
    public Runnable takeRequest(Caller caller, @Nullable String namespace) {
        String holder = CallerQuota.holder(caller);
        callerRequests.take(holder);
        try {
            Runnable ofNamespace = namespace == null ? () -> {} : namespaceRequests.take(new NamespaceName(namespace));
            return () -> {
                callerRequests.give(holder);
                ofNamespace.run();
            };
        } catch (InvalidArgumentException e) {
            return () -> callerRequests.give(holder);
        } catch (RuntimeException e) {
            callerRequests.give(holder);
            throw e;
        }
    }
}
