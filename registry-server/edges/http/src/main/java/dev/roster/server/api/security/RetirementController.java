package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.deletion.RetiredApplication;
import dev.roster.api.deletion.Retirement;
import dev.roster.api.deletion.UndeletedApplication;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.retirement.Comebacks;
import dev.roster.server.retirement.Retirements;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Confirmable;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.QueryFlag;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Retires applications in one environment or all, and brings them back. */
@RestController
final class RetirementController {
    private static final String ONE = "/api/v1/applications/{application}";

    private final Retirements retirements;
    private final Comebacks comebacks;
    private final ReadFence fence;

    RetirementController(Retirements retirements, Comebacks comebacks, ReadFence fence) {
        this.retirements = retirements;
        this.comebacks = comebacks;
        this.fence = fence;
    }

    @PostMapping(ONE + "/retire")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Confirmable
    @Audited(value = "application.retire", priority = WritePriority.ACCESS)
    Retirement retire(Caller caller, @PathVariable String application,
            @RequestParam(required = false) @Nullable String namespace,
            @RequestParam(required = false) @Nullable String allEnvironments,
            @RequestParam(required = false) @Nullable String preview,
            HttpServletResponse response) {
        boolean previews = QueryFlag.read("preview", preview);
        if (previews) {
            AuditContext.preview("application.preview-retire");
        }
        Retirement result = retirements.retire(caller, application, where(namespace, allEnvironments), previews);
        RevisionHeader.set(response, fence.await(false, 0));
        return result;
    }

    @PostMapping(ONE + "/undelete")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    @Audited("application.undelete")
    UndeletedApplication undelete(Caller caller, @PathVariable String application,
            @RequestParam(required = false) @Nullable String namespace,
            @RequestParam(required = false) @Nullable String allEnvironments, HttpServletResponse response) {
        UndeletedApplication result = comebacks.undelete(caller, application, where(namespace, allEnvironments));
        RevisionHeader.set(response, fence.await(false, 0));
        return result;
    }

    @GetMapping("/api/v1/retired-applications")
    @RequiresRole(value = Role.ADMIN, anywhere = true)
    Page<RetiredApplication> list(Caller caller, PageQuery query, ReadOptions options, HttpServletResponse response) {
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return WireSecurity.page(retirements.list(caller, query.limit(), WireSecurity.position(query)),
                Function.identity());
    }

    /** All environments must be asked for, so that a forgotten parameter never reaches production. */
    private static @Nullable NamespaceName where(@Nullable String namespace, @Nullable String allEnvironments) {
        if (QueryFlag.read("allEnvironments", allEnvironments) == (namespace != null)) {
            throw ProblemException.invalidArgument("namespace", namespace,
                    "either a namespace, or allEnvironments=true");
        }
        AuditContext.addToTarget("namespace", namespace);
        return namespace == null ? null : new NamespaceName(namespace);
    }
}
