package dev.roster.server.api.kv;

import dev.roster.api.kv.KeyLease;
import dev.roster.server.api.wire.KeyRecords;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.kv.KeyEdits;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.KeyLeases.Granted;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.web.Audited;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.time.temporal.ChronoUnit;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The leases of keys, including those granted to etcd clients. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/key-leases")
final class KeyLeaseController {
    private final KeyLeases leases;
    private final ReadFence fence;

    KeyLeaseController(KeyLeases leases, ReadFence fence) {
        this.leases = leases;
        this.fence = fence;
    }

    @PostMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.APPLICATION)
    @Audited("key.grant-lease")
    ResponseEntity<KeyLease> grant(Caller caller, @PathVariable String namespace, @RequestParam String ttl) {
        Granted granted = KeyEdits
                .await(leases.grant(caller, KeyParameters.tree(namespace), LeaseId.NONE, KeyParameters.ttl(ttl)));
        return ResponseEntity.status(HttpStatus.CREATED)
                .header(RevisionHeader.NAME, Long.toString(granted.revision().value()))
                .body(new KeyLease(KeyRecords.text(granted.id()), granted.ttl(), granted.ttl()));
    }

    @GetMapping("/{lease}")
    @RequiresRole(Role.READER)
    KeyLease get(Caller caller, @PathVariable String namespace, @PathVariable String lease, ReadOptions options,
            HttpServletResponse response) {
        LeaseId id = KeyParameters.lease("lease", lease);
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        return KeyEdits.await(leases.status(caller, KeyParameters.tree(namespace), id, false))
                .map(status -> new KeyLease(KeyRecords.text(id), status.lease().ttl(),
                        status.remaining().truncatedTo(ChronoUnit.MILLIS)))
                .orElseThrow(() -> KeyProblems.noLease(id));
    }

    @PutMapping("/{lease}/keep-alive")
    @RequiresRole(Role.APPLICATION)
    @NotAudited(because = "programs do it all the time")
    KeyLease renew(Caller caller, @PathVariable String namespace, @PathVariable String lease) {
        LeaseId id = KeyParameters.lease("lease", lease);
        return KeyEdits.await(leases.keepAlive(caller, KeyParameters.tree(namespace), id))
                .map(ttl -> new KeyLease(KeyRecords.text(id), ttl, ttl)).orElseThrow(() -> KeyProblems.noLease(id));
    }

    @DeleteMapping("/{lease}")
    @RequiresRole(Role.APPLICATION)
    @Audited("key.revoke-lease")
    ResponseEntity<Void> revoke(Caller caller, @PathVariable String namespace, @PathVariable String lease) {
        LeaseId id = KeyParameters.lease("lease", lease);
        Revision revision = KeyProblems.awaitLeased(() -> leases.revoke(caller, KeyParameters.tree(namespace), id));
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(revision.value())).build();
    }
}
