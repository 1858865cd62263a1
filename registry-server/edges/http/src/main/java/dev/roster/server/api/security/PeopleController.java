package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.Account;
import dev.roster.api.security.Block;
import dev.roster.api.security.BlockRequest;
import dev.roster.api.security.BlockedNames;
import dev.roster.api.security.ConsoleSessionInfo;
import dev.roster.api.security.SamePersonRule;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Accounts;
import dev.roster.server.security.Blocks;
import dev.roster.server.security.Caller;
import dev.roster.server.security.ConsoleSessions;
import dev.roster.server.security.ExternalIdentity.Origin;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.security.WritePriority;
import dev.roster.server.web.Audited;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lets admins see who has signed in, end sessions, and block people. */
@RestController
@RequestMapping("/api/v1")
final class PeopleController {

    private final Accounts accounts;
    private final Blocks blocks;
    private final ConsoleSessions sessions;
    private final PersonRemoval removal;
    private final ReadFence fence;

    PeopleController(Accounts accounts, Blocks blocks, ConsoleSessions sessions, PersonRemoval removal,
            ReadFence fence) {
        this.removal = removal;
        this.accounts = accounts;
        this.blocks = blocks;
        this.sessions = sessions;
        this.fence = fence;
    }

    @GetMapping("/accounts")
    @RequiresRole(Role.ADMIN)
    Page<Account> list(Caller caller, @RequestParam(name = "search", defaultValue = "") String search, PageQuery query,
            ReadOptions options, HttpServletResponse response) {
        fence.await(options.linearizable(), options.minRevision());
        return page(accounts.list(caller, search, query.limit(), WireSecurity.position(query)),
                PeopleController::account, response);
    }

    @GetMapping("/accounts/{account}")
    @RequiresRole(Role.ADMIN)
    Account get(Caller caller, @PathVariable("account") String name, ReadOptions options,
            HttpServletResponse response) {
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return account(accounts.get(caller, name));
    }

    @DeleteMapping("/accounts/{account}")
    @RequiresRole(Role.ADMIN)
    @Audited("account.delete")
    ResponseEntity<Page<dev.roster.api.security.Token>> delete(Caller caller, @PathVariable("account") String name,
            HttpServletResponse response) {
        return removal.run(caller, name, () -> accounts.delete(caller, name), response);
    }

    @GetMapping("/blocks")
    @RequiresRole(Role.ADMIN)
    Page<Block> listBlocks(Caller caller, PageQuery query, ReadOptions options, HttpServletResponse response) {
        fence.await(options.linearizable(), options.minRevision());
        return page(blocks.list(caller, query.limit(), WireSecurity.position(query)), PeopleController::block,
                response);
    }

    @GetMapping("/blocked-names")
    @RequiresRole(Role.NONE)
    BlockedNames blockedNames(Caller caller, ReadOptions options, HttpServletResponse response) {
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return new BlockedNames(blocks.names(caller));
    }

    @PutMapping("/blocks/{account}")
    @RequiresRole(Role.ADMIN)
    @Audited(value = "account.block", priority = WritePriority.ACCESS)
    Account putBlock(Caller caller, @PathVariable("account") String name, @RequestBody BlockRequest request,
            HttpServletResponse response) {
        RevisionHeader.set(response, blocks.block(caller, name, request.reason()));
        return account(accounts.get(caller, name));
    }

    @DeleteMapping("/blocks/{account}")
    @RequiresRole(Role.ADMIN)
    @Audited(value = "account.unblock", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void deleteBlock(Caller caller, @PathVariable("account") String name, HttpServletResponse response) {
        RevisionHeader.set(response, blocks.unblock(caller, name));
    }

    @GetMapping("/same-person-rule")
    @RequiresRole(Role.ADMIN)
    SamePersonRule getRule(Caller caller, ReadOptions options, HttpServletResponse response) {
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return rule(blocks.rule(caller));
    }

    @PutMapping("/same-person-rule")
    @RequiresRole(Role.ADMIN)
    @Audited("account.set-rule")
    SamePersonRule putRule(Caller caller, @RequestBody SamePersonRule request, HttpServletResponse response) {
        var rule = new dev.roster.server.security.SamePersonRule(!Boolean.FALSE.equals(request.byName()),
                !Boolean.FALSE.equals(request.byEmail()), Objects.requireNonNullElse(request.people(), List.of()));
        RevisionHeader.set(response, blocks.setRule(caller, rule));
        return rule(rule);
    }

    @GetMapping("/console-sessions")
    @RequiresRole(Role.ADMIN)
    Page<ConsoleSessionInfo> listSessions(Caller caller,
            @RequestParam(name = "user", required = false) @Nullable String user,
            PageQuery query, ReadOptions options, HttpServletResponse response) {
        fence.await(options.linearizable(), options.minRevision());
        return page(sessions.list(caller, user, query.limit(), WireSecurity.position(query)),
                session -> new ConsoleSessionInfo(session.id(), session.user(), session.opened(), session.used()),
                response);
    }

    @DeleteMapping("/console-sessions/{consoleSession}")
    @RequiresRole(Role.ADMIN)
    @Audited(value = "console-session.revoke", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void endSession(Caller caller, @PathVariable("consoleSession") String id, HttpServletResponse response) {
        sessions.revoke(caller, id);
        RevisionHeader.set(response, fence.current());
    }

    @DeleteMapping("/accounts/{account}/console-sessions")
    @RequiresRole(Role.ADMIN)
    @Audited(value = "console-session.revoke", priority = WritePriority.ACCESS)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void endSessions(Caller caller, @PathVariable("account") String name, HttpServletResponse response) {
        accounts.endSessions(caller, name);
        RevisionHeader.set(response, fence.current());
    }

    private static <T, W> Page<W> page(Slice<T> slice, Function<T, W> wire, HttpServletResponse response) {
        RevisionHeader.set(response, slice.revision());
        return WireSecurity.page(slice, wire);
    }

    private static Account account(Accounts.Described described) {
        var account = described.account();
        var block = described.block();
        Origin origin = account.origin();
        return new Account(account.name(), origin == null ? null : origin.issuer(),
                origin == null ? null : origin.subject(),
                account.names().subList(0, account.names().size() - 1), account.emails(),
                origin == null ? null : account.createdAt(),
                account.leftAt(), block == null ? null : block(block), described.samePerson(),
                described.laterHolders());
    }

    private static Block block(dev.roster.server.security.Block block) {
        return new Block(block.account().name(), block.by(), block.at(), block.reason());
    }

    private static SamePersonRule rule(dev.roster.server.security.SamePersonRule rule) {
        return new SamePersonRule(rule.byName(), rule.byEmail(), rule.people());
    }
}
