package dev.roster.server.api.config;

import dev.roster.api.Page;
import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.SecretStore;
import dev.roster.api.secrets.SecretStoreRequest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Cursor;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Manages the secret stores of a namespace, and lists the references to them. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}")
final class SecretStoreController {

    private final SecretStores stores;
    private final ReadFence fence;

    SecretStoreController(SecretStores stores, ReadFence fence) {
        this.stores = stores;
        this.fence = fence;
    }

    @GetMapping("/secret-stores")
    @RequiresRole(Role.ADMIN)
    ResponseEntity<Page<SecretStore>> list(Caller caller, @PathVariable String namespace, ReadOptions options) {
        long revision = fence.await(options.linearizable(), options.minRevision());
        return ok(revision, new Page<>(revision, stores.list(caller, new NamespaceName(namespace)), null));
    }

    @GetMapping("/secret-stores/{store}")
    @RequiresRole(Role.ADMIN)
    SecretStore get(Caller caller, @PathVariable String namespace, @PathVariable String store,
            ReadOptions options, HttpServletResponse response) {
        return tagged(response, fence.await(options.linearizable(), options.minRevision()),
                read(caller, new NamespaceName(namespace), store));
    }

    @PutMapping(path = "/secret-stores/{store}", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.ADMIN)
    @Audited("config.bind-secret-store")
    SecretStore set(Caller caller, @PathVariable String namespace, @PathVariable String store,
            @RequestHeader(name = HttpHeaders.IF_MATCH, required = false) @Nullable String ifMatch,
            @RequestBody SecretStoreRequest request, HttpServletResponse response) {
        NamespaceName where = new NamespaceName(namespace);
        return VersionTag.change(ifMatch, () -> stores.find(caller, where, store).map(SecretStore::number).orElse(null),
                seen -> {
                    stores.set(caller, where, store, seen == null ? 0 : seen, request);
                    return tagged(response, fence.current(), read(caller, where, store));
                });
    }

    @DeleteMapping("/secret-stores/{store}")
    @RequiresRole(Role.ADMIN)
    @Audited("config.unbind-secret-store")
    ResponseEntity<Void> remove(Caller caller, @PathVariable String namespace, @PathVariable String store) {
        stores.remove(caller, new NamespaceName(namespace), store);
        return done();
    }

    @PostMapping("/secret-stores/{store}/refresh")
    @RequiresRole(Role.EDITOR)
    @Audited("config.refresh-secret-store")
    ResponseEntity<Void> refresh(Caller caller, @PathVariable String namespace, @PathVariable String store) {
        stores.refresh(caller, new NamespaceName(namespace), store);
        return done();
    }

    @GetMapping("/secret-references")
    @RequiresRole(Role.READER)
    ResponseEntity<Page<ReferenceStatus>> references(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String item,
            @RequestParam(defaultValue = "false") boolean failing, PageQuery page,
            ReadOptions options) {
        Cursor cursor = page.cursor();
        long present = fence.await(options.linearizable(),
                Math.max(options.minRevision(), cursor == null ? 0 : cursor.revision()));
        long revision = cursor == null ? present : cursor.revision();
        List<ReferenceStatus> rest = stores
                .references(caller, new NamespaceName(namespace), item == null ? null : new ItemName(item), revision)
                .stream()
                .filter(one -> (!failing || one.failure() != null)
                        && (cursor == null || position(one).compareTo(cursor.after()) > 0))
                .sorted(Comparator.comparing(SecretStoreController::position)).toList();
        List<ReferenceStatus> shown = rest.subList(0, Math.min(rest.size(), page.limit()));
        return ok(revision, new Page<>(revision, shown,
                shown.size() < rest.size() ? new Cursor(revision, position(shown.getLast())).encode() : null));
    }

    private static String position(ReferenceStatus status) {
        return status.item() + ' ' + status.reference();
    }

    private SecretStore read(Caller caller, NamespaceName namespace, String store) {
        return stores.find(caller, namespace, store)
                .orElseThrow(() -> ConfigException.noSecretStore(namespace, store));
    }

    /** A {@code ResponseEntity} could become a 304, although the tag covers only the settings and not a failure. */
    private static SecretStore tagged(HttpServletResponse response, long revision, SecretStore store) {
        RevisionHeader.set(response, revision);
        response.setHeader(HttpHeaders.ETAG, VersionTag.of(store.number()));
        return store;
    }

    private static <T> ResponseEntity<T> ok(long revision, T body) {
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision)).body(body);
    }

    private ResponseEntity<Void> done() {
        return ResponseEntity.noContent().header(RevisionHeader.NAME, Long.toString(fence.current())).build();
    }
}
