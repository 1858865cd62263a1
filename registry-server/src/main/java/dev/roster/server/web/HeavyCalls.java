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
 * Does the work of a request on a thread for heavy work, for the same entry of the audit log and with the same id in the log. A
 * handler whose work is always heavy says {@link Heavy}; one whose work seldom is calls this. May be used by any thread.
 */
@Component
public final class HeavyCalls {
    private final FairCpuExecutor work;

    HeavyCalls(FairCpuExecutor work) {
        this.work = work;
    }

    /**
     * Waits for the caller's turn and for the result.
     *
     * @param caller null if nobody is known
     * @throws Exception what the call throws, or why it was not begun
     */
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
