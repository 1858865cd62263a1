package dev.roster.server.api.config;

import dev.roster.api.config.EncryptPasswordsRequest;
import dev.roster.api.config.EncryptedPasswords;
import dev.roster.api.config.ExcludedReaders;
import dev.roster.api.config.ExcludedToken;
import dev.roster.api.config.ItemVersion;
import dev.roster.api.config.PlainPasswordItem;
import dev.roster.api.config.PlainPasswordList;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.ItemClients;
import dev.roster.server.config.password.PublishedPasswords;
import dev.roster.server.config.password.PublishedPasswords.Encrypted;
import dev.roster.server.config.password.PublishedPasswords.Listing;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.TokensWithoutSecrets;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the passwords that are published as plain text, and encrypts them. */
@RestController
@RequestMapping("/api/v1/namespaces/{namespace}/plain-passwords")
final class PlainPasswordController {
    private final PublishedPasswords passwords;
    private final TokensWithoutSecrets tokens;
    private final ItemClients clients;
    private final ReadFence fence;

    PlainPasswordController(PublishedPasswords passwords, TokensWithoutSecrets tokens, ItemClients clients,
            ReadFence fence) {
        this.passwords = passwords;
        this.tokens = tokens;
        this.clients = clients;
        this.fence = fence;
    }

    /** Not CPU-heavy: the console's overview requests it, and only items that have changed are read. */
    @GetMapping
    @RequiresRole(Role.READER)
    ResponseEntity<PlainPasswordList> list(Caller caller, @PathVariable String namespace,
            @RequestParam(defaultValue = "") List<String> items, @RequestParam(defaultValue = "false") boolean readers,
            ReadOptions options) {
        NamespaceName where = new NamespaceName(namespace);
        long revision = fence.await(options.linearizable(), options.minRevision());
        Listing listing = passwords.list(caller, where, Set.copyOf(items));
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(revision))
                .body(new PlainPasswordList(listing.items().stream()
                        .map(one -> new PlainPasswordItem(one.key().name().value(), one.current().version(),
                                one.properties()))
                        .toList(), listing.complete(), listing.followsGit(),
                        readers
                                ? readers(caller, where,
                                        listing.items().stream().map(PublishedPasswords.Item::key).toList())
                                : null));
    }

    private ExcludedReaders readers(Caller caller, NamespaceName namespace, List<ItemKey> items) {
        TokensWithoutSecrets.Found found = tokens.reading(caller, namespace,
                items.stream().map(ItemKey::place).toList());
        return new ExcludedReaders(
                found.listed().stream()
                        .map(token -> new ExcludedToken(token.id().value(),
                                Objects.toString(token.scope().application(), token.user()), token.description()))
                        .toList(),
                found.others(), items.stream().flatMap(item -> clients.withoutSecrets(caller, item).keySet().stream())
                        .filter(application -> !application.isEmpty()).distinct().sorted().toList());
    }

    @PostMapping(path = "/encrypt", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited("config.encrypt")
    ResponseEntity<EncryptedPasswords> encrypt(Caller caller, @PathVariable String namespace,
            @RequestBody EncryptPasswordsRequest request) {
        Map<ItemName, Long> versions = new LinkedHashMap<>();
        for (ItemVersion item : Objects.requireNonNullElse(request.items(), List.<ItemVersion>of())) {
            if (item == null || item.name() == null
                    || versions.put(new ItemName(item.name()), item.version()) != null) {
                throw new InvalidArgumentException("items", null, "each item once, with its name and version");
            }
        }
        Encrypted result = passwords.encrypt(caller, new NamespaceName(namespace), versions);
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(fence.current()))
                .body(new EncryptedPasswords(result.versions().stream()
                        .map(one -> new ItemVersion(one.item().name().value(), one.entry().version())).toList(),
                        result.changeSet(), ConfigChecks.rotationNotice("each of these passwords", false)));
    }
}
