package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Token;
import dev.roster.api.security.TokenRequest;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.Applications;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import dev.roster.server.security.Slice;
import dev.roster.server.security.TokenId;
import dev.roster.server.security.TokenUses;
import dev.roster.server.security.Tokens;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Issues, lists, narrows and revokes tokens. */
@RestController
@RequestMapping("/api/v1/tokens")
final class TokenController {

    /** Stands for the token that the request was made with. */
    private static final String CURRENT = "current";

    private final Tokens tokens;
    private final Applications applications;
    private final TokenUses uses;
    private final ReadFence fence;

    TokenController(Tokens tokens, Applications applications, TokenUses uses, ReadFence fence) {
        this.tokens = tokens;
        this.applications = applications;
        this.uses = uses;
        this.fence = fence;
    }

    @PostMapping
    @RequiresRole(Role.NONE)
    @Audited(value = "token.issue", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.CREATED)
    IssuedToken issue(Caller caller, @RequestBody TokenRequest request, HttpServletResponse response) {
        AuditContext.addToTarget("description", request.description());
        AuditContext.addToTarget("ttl", request.ttl());
        SecretsRight secrets = Objects.requireNonNullElse(
                WireSecurity.secrets(request.secrets(), request.secretNamespaces()), SecretsRight.NONE);
        var grants = WireGrants.readByNamespace(request.grants());
        String pipeline = request.pipeline();
        if (pipeline != null && request.role() != null) {
            throw ProblemException.invalidArgument("role", request.role(),
                    "none for a pipeline, which has only grants");
        }
        AuditContext.addToTarget("pipeline", pipeline);
        Tokens.Issued issued = pipeline == null
                ? tokens.issue(caller, request.description(), WireSecurity.role(request.role()), request.ttl(), secrets,
                        grants)
                : applications.issueForPipeline(caller, pipeline, grants, request.description(), request.ttl(),
                        secrets);
        RevisionHeader.set(response, issued.revision());
        return new IssuedToken(issued.secret(), WireSecurity.token(issued.token(), Optional.empty()));
    }

    @GetMapping
    @RequiresRole(Role.NONE)
    Page<Token> list(Caller caller, @RequestParam(name = "issuer", required = false) @Nullable String issuer,
            PageQuery query, ReadOptions options, HttpServletResponse response) {
        fence.await(options.linearizable(), options.minRevision());
        Slice<dev.roster.server.security.Token> slice = tokens.list(caller, issuer, query.limit(),
                WireSecurity.position(query));
        RevisionHeader.set(response, slice.revision());
        return WireSecurity.page(slice, token -> WireSecurity.token(token, uses.find(token.id())));
    }

    @DeleteMapping("/{token}")
    @RequiresRole(Role.NONE)
    @Audited(value = "token.revoke", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void revoke(Caller caller, @PathVariable("token") String token, HttpServletResponse response) {
        TokenId id = token.equals(CURRENT) ? current(caller) : new TokenId(token);
        RevisionHeader.set(response, tokens.revoke(caller, id));
    }

    /** Removes the rights that the token has not used. */
    @PostMapping("/{token}/narrowing")
    @RequiresRole(Role.NONE)
    @Audited(value = "token.narrow", priority = WritePriority.ACCESS)
    Token narrow(Caller caller, @PathVariable("token") String token, HttpServletResponse response) {
        TokenId id = token.equals(CURRENT) ? current(caller) : new TokenId(token);
        Optional<TokenUses.Use> use = uses.find(id);
        Tokens.Changed changed = tokens.narrow(caller, id, use.orElse(null));
        RevisionHeader.set(response, changed.revision());
        return WireSecurity.token(changed.token(), use);
    }

    private static TokenId current(Caller caller) {
        TokenId token = caller.token();
        if (token == null) {
            throw new ProblemException(ProblemReport.of(ProblemKind.TOKEN_NOT_FOUND,
                    "The request was not made with a token, so there is no current one"));
        }
        return token;
    }
}
