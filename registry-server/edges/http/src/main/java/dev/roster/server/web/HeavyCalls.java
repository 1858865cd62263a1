package dev.roster.server.web;

import dev.roster.server.admission.CallerQuota;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.springframework.stereotype.Component;

/**
 * Runs CPU-heavy work on the {@link FairCpuExecutor}, with the request's audit context and MDC. For handlers that are
 * only sometimes heavy; others use {@link Heavy}. Thread-safe.
 */
@Component
public final class HeavyCalls {
    private final FairCpuExecutor work;

    HeavyCalls(FairCpuExecutor work) {
        this.work = work;
    }

    /** Waits for the caller's turn and returns the result. Throws what the call throws, or why it was rejected. */
    public <T extends @Nullable Object> T call(@Nullable Caller caller, Callable<T> call) throws Exception {
        Map<String, String> log = MDC.getCopyOfContextMap();
        Callable<T> audited = AuditContext.carried(call);
        return work.call(caller == null ? "" : CallerQuota.holder(caller), () -> {
            MDC.setContextMap(log == null ? Map.of() : log);
            try {
                return audited.call();
            } finally {
                MDC.clear();
            }
        });
    }
}
