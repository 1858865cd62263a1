package dev.roster.server.config.apollo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.ItemSpellings;
import dev.roster.server.config.Release;
import dev.roster.server.config.SecretForm;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.gray.GrayView;
import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.config.transfer.DocumentFile;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads Apollo namespaces. Thread-safe. Reads are linearizable and may block. */
public final class ApolloConfigs {

    /** The only key of a namespace that is a file. */
    public static final String CONTENT = "content";

    private static final long NEVER_CHANGED = -1;

    private final Store store;
    private final ConfigSecrets secrets;
    private final AccessKeys keys;
    private final NamespaceName home;
    private final ItemSpellings spellings;

    /**
     * An Apollo namespace resolved for one client, with its secrets still encrypted.
     *
     * @param cluster where the last of the releases was found
     * @param releases the public one, the application's own, or both in this order
     */
    public record Config(String cluster, String namespace, List<Release> releases) {

        /** Returns a key that changes with the content and is the same on all members. */
        public String releaseKey() {
            return releases.stream().map(release -> release.entry().version() + release.rotationSuffix() + "-"
                    + UUID.nameUUIDFromBytes(release.content().getBytes(UTF_8))).collect(Collectors.joining("+"));
        }

        public boolean isFile() {
            return DocumentFile.of(namespace).isPresent();
        }
    }

    private record Match(ApolloName name, ItemKey item) {}

    /** Serves the items of one Roster namespace. */
    public ApolloConfigs(Store store, ConfigSecrets secrets, AccessKeys keys, NamespaceName home) {
        this.store = store;
        this.secrets = secrets;
        this.keys = keys;
        this.home = home;
        this.spellings = new ItemSpellings(home);
    }

    /** Returns a namespace. Denies a client that may not read all its items and secrets: it would get wrong values. */
    public Optional<Config> find(ApolloClient client, String namespace, GrayClient gray) {
        ReadView view = admit(client);
        if (candidates(client, namespace).isEmpty()) {
            // Deny before any lookup, so that the response does not reveal what exists.
            items(client, namespace).forEach(item -> client.caller().require(Role.READER, item.place()));
        }
        List<Match> matches = Stream.of(client.names(namespace, true), client.names(namespace, false))
                .flatMap(names -> first(view, names).stream()).toList();
        if (matches.isEmpty()) {
            return Optional.empty();
        }
        ApolloName last = matches.getLast().name;
        return Optional.of(new Config(last.cluster(), last.namespace(),
                matches.stream().map(match -> release(view, client, match, gray)).toList()));
    }

    /** Returns the keys and values of what was found, with secrets in the clear. */
    public Map<String, String> values(Config config) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Release stored : config.releases) {
            Release release = secrets.show(stored, SecretForm.PLAIN);
            if (config.isFile()) {
                values.put(CONTENT, release.content());
            } else {
                properties(release.item(), release.entry().format(), release.content())
                        .forEach(property -> values.put(property.path(), property.value()));
            }
        }
        return values;
    }

    /** Returns the items that a namespace could resolve to and that the client may read. */
    public List<ItemKey> candidates(ApolloClient client, String namespace) {
        return items(client, namespace).filter(item -> client.caller().may(Role.READER, item.place())).toList();
    }

    /** Returns per namespace the last revision at which any of its {@link #candidates} changed, or -1. */
    public Map<String, Long> lastChanges(ApolloClient client, Set<String> namespaces) {
        GrayView view = new GrayView(admit(client), GrayClient.UNKNOWN);
        return namespaces.stream()
                .collect(Collectors.toMap(namespace -> namespace, namespace -> candidates(client, namespace)
                        .stream().flatMapToLong(view::changeRevisions).max().orElse(NEVER_CHANGED)));
    }

    private ReadView admit(ApolloClient client) {
        client.caller().requireSomewhere(Role.READER, home, Kind.ITEMS);
        ReadView view = Outcome.await(store.linearizableView());
        requireKey(view, client, client.app());
        return view;
    }

    private Stream<ItemKey> items(ApolloClient client, String namespace) {
        return Stream.concat(client.names(namespace, false).stream(), client.names(namespace, true).stream())
                .flatMap(ApolloName::items).flatMap(item -> spellings.of(store.view(), item));
    }

    private Optional<Match> first(ReadView view, List<ApolloName> names) {
        ConfigView config = new ConfigView(view);
        return names.stream()
                .flatMap(name -> name.items().flatMap(item -> spellings.of(view, item))
                        .map(item -> new Match(name, item)))
                .filter(match -> config.currentSince(match.item).isPresent())
                .filter(match -> match.name.means(ItemNotes.read(view, match.item),
                        config.findLast(match.item).orElseThrow().format()))
                .findFirst();
    }

    private Release release(ReadView view, ApolloClient client, Match match, GrayClient gray) {
        client.caller().require(Role.READER, match.item.place());
        if (!match.name.isPublic()) {
            String owner = ItemNotes.read(view, match.item).labels().get(ApolloName.APP_LABEL);
            (owner == null ? possibleOwners(match.item.name().value()) : Stream.of(owner))
                    .forEach(app -> requireKey(view, client, app));
        }
        Release release = new GrayView(view, gray).getRelease(match.item);
        if (release.hasSecrets()) {
            client.caller().requireSecrets(home, "item " + match.item);
        }
        return release;
    }

    /** Without a label, {@code a-b} may belong to the application {@code a} as well as to {@code a-b}. */
    private static Stream<String> possibleOwners(String item) {
        return IntStream.rangeClosed(1, item.length())
                .filter(end -> end == item.length() || item.charAt(end) == '.' || item.charAt(end) == '-')
                .mapToObj(end -> item.substring(0, end));
    }

    /** Only anonymous callers need an access key; for authenticated ones their grants decide. */
    private void requireKey(ReadView view, ApolloClient client, String app) {
        boolean shown = client.signed() && keys.areSame(view, app, client.app());
        if (client.caller().means() == Caller.Means.NONE && !shown && keys.areNeeded(view, app)) {
            throw new UnauthenticatedException("An access key of " + app + " is needed: "
                    + (app.equalsIgnoreCase(client.app())
                            ? "set apollo.access-key.secret"
                            : "if the item is not of that application, give it the label " + ApolloName.APP_LABEL));
        }
    }

    /** Uses only the first YAML document: the others are for profiles, which Apollo clients do not send. */
    static Stream<DocumentProperty> properties(ItemKey item, DocumentFormat format, String content) {
        DocumentProperties all = DocumentProperties.read(format, content);
        if (!all.complete()) {
            throw new InvalidArgumentException("item", item, "at most " + DocumentProperties.MAX_PROPERTIES
                    + " properties with " + DocumentProperties.MAX_CHARACTERS + " characters; split it");
        }
        return all.properties().stream().filter(one -> format == DocumentFormat.PROPERTIES || one.document() == 0);
    }
}
