package dev.roster.server.api.coordination;

import dev.roster.api.Page;
import dev.roster.api.coordination.Counter;
import dev.roster.api.coordination.QueueState;
import dev.roster.api.coordination.SignOfLife;
import dev.roster.server.api.wire.CoordinationRecords;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.coordination.ClaimDirectory.ClaimPage;
import dev.roster.server.coordination.Counters;
import dev.roster.server.coordination.Queues;
import dev.roster.server.coordination.SessionId;
import dev.roster.server.coordination.Sessions;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.security.Slice.Position;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
/** Lists queues, counters and the liveness of sessions, for operators. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class ListingController {
    private final Queues queues;
    private final Counters counters;
    private final Sessions sessions;
    private final ReadFence fence;

    ListingController(Queues queues, Counters counters, Sessions sessions, ReadFence fence) {
        this.queues = queues;
        this.counters = counters;
        this.sessions = sessions;
        this.fence = fence;
    }

    @GetMapping("/queues")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<Page<QueueState>> queues(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "") String prefix, PageQuery query, ReadOptions options) {
        return page(
                queues.list(caller, new NamespaceName(namespace), prefix, query.limit(), awaitPosition(query, options)),
                CoordinationRecords::state);
    }

    @GetMapping("/counters")
    @RequiresRole(Role.READER)
    @Heavy
    ResponseEntity<Page<Counter>> counters(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "") String prefix, PageQuery query, ReadOptions options) {
        return page(
                counters.list(caller, new NamespaceName(namespace), prefix, query.limit(),
                        awaitPosition(query, options)),
                CoordinationRecords::counter);
    }

    @GetMapping("/signs-of-life")
    @RequiresRole(Role.READER)
    Page<SignOfLife> signsOfLife(Caller caller, @PathVariable String namespace,
            @RequestParam(name = "session", required = false) @Nullable List<String> ids, ReadOptions options) {
        long revision = fence.await(options.linearizable(), options.minRevision());
        List<SignOfLife> signs = new ArrayList<>();
        sessions.silences(caller, new NamespaceName(namespace),
                ids == null ? List.of() : ids.stream().map(SessionId::new).toList())
                .forEach((session, silence) -> signs.add(new SignOfLife(session.id().value(), session.ttl(), silence)));
        return new Page<>(revision, signs, null);
    }

    /** Returns the start of a page, once this member has reached its revision. */
    private Slice.@Nullable Position awaitPosition(PageQuery query, ReadOptions options) {
        ClaimPage.Position from = ClaimResponses.position(query.cursor());
        fence.await(options.linearizable(), Math.max(from == null ? 0 : from.revision(), options.minRevision()));
        return from == null ? null : new Slice.Position(from.revision(), from.after().value());
    }

    private static <T, R> ResponseEntity<Page<R>> page(Slice<T> slice, Function<T, R> record) {
        String last = slice.last();
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(slice.revision()))
                .body(new Page<>(slice.revision(), slice.items().stream().map(record).toList(),
                        last == null ? null : new Cursor(slice.revision(), last).encode()));
    }
}
