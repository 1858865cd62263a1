package dev.roster.server.api.namespaces;

import dev.roster.api.security.Quota;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Manages the quota of a namespace. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/quota")
final class QuotaController {
    private final Quotas quotas;
    private final ReadFence fence;

    QuotaController(Quotas quotas, ReadFence fence) {
        this.quotas = quotas;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(Role.READER)
    Quota get(Caller caller, @PathVariable String namespace, ReadOptions options, HttpServletResponse response) {
        NamespaceName where = new NamespaceName(namespace);
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return quota(quotas.get(caller, where));
    }

    /** A quota also limits the namespace's own admins. */
    @PutMapping
    @RequiresRole(Role.ADMIN)
    @Audited(value = "namespace.quota", priority = WritePriority.MAKING_ROOM)
    Quota put(Caller caller, @PathVariable String namespace, @RequestBody Quota request,
            HttpServletResponse response) {
        NamespaceQuota quota = new NamespaceQuota(number(request.instances()), number(request.items()),
                number(request.streams()), number(request.requests()), number(request.keys()),
                Objects.requireNonNullElse(request.keyBytes(), NamespaceQuota.NO_BYTES));
        RevisionHeader.set(response, quotas.set(caller, new NamespaceName(namespace), quota));
        return quota(quota);
    }

    private static int number(@Nullable Integer limit) {
        return limit == null ? NamespaceQuota.NONE : limit;
    }

    private static Quota quota(NamespaceQuota quota) {
        return new Quota(orNull(quota.instances()), orNull(quota.items()), orNull(quota.streams()),
                orNull(quota.requests()), orNull(quota.keys()),
                quota.keyBytes() == NamespaceQuota.NO_BYTES ? null : quota.keyBytes());
    }

    private static @Nullable Integer orNull(int limit) {
        return limit == NamespaceQuota.NONE ? null : limit;
    }
}
