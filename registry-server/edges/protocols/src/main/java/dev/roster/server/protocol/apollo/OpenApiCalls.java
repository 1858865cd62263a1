package dev.roster.server.protocol.apollo;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.apollo.ApolloNamespaces;
import dev.roster.server.config.apollo.ApolloNamespaces.Namespace;
import dev.roster.server.config.apollo.ApolloReleases;
import dev.roster.server.config.apollo.NamespaceText;
import dev.roster.server.config.apollo.NamespaceText.Entry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetException.ChangeSetMismatchException;
import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.config.transfer.DocumentFile;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The calls of Apollo's open API. The author of a change is the caller, whichever operator the request names. */
record OpenApiCalls(ApolloNamespaces namespaces, ApolloReleases releases) {

    /** A release is tried again when another pipeline edits or publishes the namespace at the same moment. */
    private static final int MAX_ATTEMPTS = 16;

    private static final Response DONE = Responses.text("");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSZ")
            .withZone(ZoneOffset.UTC);

    Response createNamespace(Caller caller, OpenApiRequest request) {
        Map<String, String> fields = request.fields();
        String format = fields.getOrDefault("format", "properties");
        String file = required(fields, "name") + "." + format;
        if (DocumentFile.of(file).isEmpty()) {
            throw new InvalidArgumentException("format", format, "properties, xml, json, yml, yaml or txt");
        }
        ApolloName name = new ApolloName(request.name("apps"), ApolloName.DEFAULT_CLUSTER, file,
                Boolean.parseBoolean(fields.get("isPublic")));
        String comment = fields.getOrDefault("comment", "");
        namespaces.create(caller, name, comment.isBlank() ? null : comment);
        return Responses.json(Map.of("name", name.namespace(), "appId", name.app(), "format", format, "isPublic",
                name.isPublic(), "comment", comment));
    }

    Response listNamespaces(Caller caller, OpenApiRequest request) {
        return Responses.json(namespaces.list(caller, request.name("apps"), request.name("clusters")).stream()
                .map(namespace -> describe(namespace, request)).toList());
    }

    Response getNamespace(Caller caller, OpenApiRequest request) {
        return Responses.json(describe(existing(caller, Role.READER, request), request));
    }

    /** A namespace is locked while its change set takes no edits. */
    Response getLock(Caller caller, OpenApiRequest request) {
        Namespace namespace = existing(caller, Role.READER, request);
        Map<String, Object> lock = new TreeMap<>(
                Map.of("namespaceName", namespace.name().namespace(), "isLocked", false));
        namespace.copy().filter(copy -> copy.set().status() != ChangeSet.Status.OPEN)
                .ifPresent(copy -> lock.putAll(Map.of("isLocked", true, "lockedBy", copy.entry().savedBy())));
        return Responses.json(lock);
    }

    Response listItems(Caller caller, OpenApiRequest request) {
        long page = number("page", request.parameter("page", "0"), 0, Integer.MAX_VALUE);
        long size = number("size", request.parameter("size", "50"), 1, Integer.MAX_VALUE);
        Namespace namespace = existing(caller, Role.READER, request);
        Collection<Entry> all = namespace.text().entries().values();
        return Responses.json(Map.of("page", page, "size", size, "total", all.size(), "content",
                all.stream().skip(page * size).limit(size).map(entry -> item(namespace, entry)).toList()));
    }

    Response getItem(Caller caller, OpenApiRequest request) {
        Namespace namespace = existing(caller, Role.READER, request);
        return Responses.json(item(namespace, entry(namespace.text(), request.key())));
    }

    Response createItem(Caller caller, OpenApiRequest request) {
        Entry entry = sentEntry(request);
        namespaces.edit(caller, request.namespace(), text -> {
            if (text.entries().containsKey(entry.key())) {
                throw new InvalidArgumentException("key", entry.key(), "a new key: the item already exists");
            }
            return text.with(entry);
        });
        return Responses.json(item(existing(caller, Role.READER, request), entry));
    }

    Response updateItem(Caller caller, OpenApiRequest request) {
        Entry entry = sentEntry(request);
        if (!entry.key().equals(request.key())) {
            throw new InvalidArgumentException("key", entry.key(), "the key in the path");
        }
        boolean creates = Boolean.parseBoolean(request.parameter("createIfNotExists", "false"));
        namespaces.edit(caller, request.namespace(), text -> {
            if (!creates) {
                entry(text, entry.key());
            }
            return text.with(entry);
        });
        return DONE;
    }

    Response deleteItem(Caller caller, OpenApiRequest request) {
        namespaces.edit(caller, request.namespace(), text -> text.without(entry(text, request.key()).key()));
        return DONE;
    }

    /** The title of a release is the first line of the version's comment. */
    Response publish(Caller caller, OpenApiRequest request) {
        Map<String, String> fields = request.fields();
        String comment = (required(fields, "releaseTitle") + "\n" + fields.getOrDefault("releaseComment", "")).strip();
        for (int attempt = 1;; attempt++) {
            Namespace namespace = existing(caller, Role.EDITOR, request);
            try {
                return switch (releases.publish(caller, namespace, comment)) {
                    case ApolloReleases.Active active -> release(namespace, active);
                    case ApolloReleases.InReview(var set) -> Responses.of(ProblemReport.of(ProblemKind.REVIEW_REQUIRED,
                            "Change set " + set + " is waiting for review; publish again when it is approved"));
                };
            } catch (VersionMismatchException | ChangeSetMismatchException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new ProblemException(ProblemReport.of(ProblemKind.CONFLICT,
                            "Item " + namespace.item() + " has changed meanwhile; " + namespace.copy()
                                    .map(copy -> "update or abandon change set " + copy.set().key())
                                    .orElse("publish again")));
                }
            }
        }
    }

    Response latestRelease(Caller caller, OpenApiRequest request) {
        if (!request.name("releases").equals("latest")) {
            throw notFound("Ask for releases/latest");
        }
        Namespace namespace = namespaces.get(caller, Role.READER, request.namespace());
        return releases.latest(namespace).map(active -> release(namespace, active)).orElse(DONE);
    }

    Response rollBack(Caller caller, OpenApiRequest request) {
        releases.rollBack(caller, number("releaseId", request.name("releases"), 0, Long.MAX_VALUE));
        return DONE;
    }

    private Namespace existing(Caller caller, Role needed, OpenApiRequest request) {
        Namespace namespace = namespaces.get(caller, needed, request.namespace());
        if (!namespace.exists()) {
            throw notFound("There is no item " + namespace.item() + "; setting a key creates it");
        }
        return namespace;
    }

    private static Entry entry(NamespaceText text, String key) {
        return Optional.ofNullable(text.entries().get(key))
                .orElseThrow(() -> notFound("Item " + text.item() + " has no key " + key));
    }

    private static Entry sentEntry(OpenApiRequest request) {
        Map<String, String> fields = request.fields();
        String value = fields.get("value");
        if (value == null) {
            throw ProblemException.invalidArgument("value", null, "a text, which may be empty");
        }
        return new Entry(required(fields, "key"), value, fields.getOrDefault("comment", ""));
    }

    private static Map<String, Object> describe(Namespace namespace, OpenApiRequest request) {
        String name = namespace.name().namespace();
        NamespaceText text = namespace.text();
        Map<String, Object> fields = names(namespace);
        fields.put("format", text.isFile() ? name.substring(name.lastIndexOf('.') + 1) : "properties");
        fields.put("isPublic", namespace.name().isPublic());
        fields.put("items", Boolean.parseBoolean(request.parameter("fillItemDetail", "true"))
                ? text.entries().values().stream().map(entry -> item(namespace, entry)).toList()
                : List.of());
        return fields;
    }

    /** Clients send an item back as they got it, and insist on its authors. They get those of the whole document. */
    private static Map<String, Object> item(Namespace namespace, Entry entry) {
        Map<String, Object> fields = new TreeMap<>(
                Map.of("key", entry.key(), "value", entry.value(), "comment", entry.comment()));
        namespace.release().ifPresent(one -> addAuthor(fields, one.entry().publishedBy(), one.entry().publishedAt()));
        namespace.copy().ifPresent(one -> addAuthor(fields, one.entry().savedBy(), one.entry().savedAt()));
        return fields;
    }

    private static Response release(Namespace namespace, ApolloReleases.Active active) {
        ReleaseEntry entry = active.entry();
        String[] comment = Objects.requireNonNullElse(entry.comment(), "Version " + entry.version()).split("\n", 2);
        Map<String, Object> fields = names(namespace);
        fields.put("id", active.id());
        fields.put("name", comment[0]);
        fields.put("comment", comment.length > 1 ? comment[1] : "");
        fields.put("configurations",
                active.text().entries().values().stream().collect(Collectors.toMap(Entry::key, Entry::value)));
        addAuthor(fields, entry.publishedBy(), entry.publishedAt());
        return Responses.json(fields);
    }

    private static Map<String, Object> names(Namespace namespace) {
        ApolloName name = namespace.name();
        return new TreeMap<>(
                Map.of("appId", name.app(), "clusterName", name.cluster(), "namespaceName", name.namespace()));
    }

    private static void addAuthor(Map<String, Object> fields, String user, Instant at) {
        for (String event : List.of("dataChangeCreated", "dataChangeLastModified")) {
            fields.put(event + "By", user);
            fields.put(event + "Time", TIME.format(at));
        }
    }

    private static String required(Map<String, String> fields, String name) {
        String value = fields.getOrDefault(name, "");
        if (value.isBlank()) {
            throw ProblemException.invalidArgument(name, null, "a text that is not empty");
        }
        return value;
    }

    private static long number(String field, String text, long least, long most) {
        long number = text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
        if (number < least || number > most) {
            throw new InvalidArgumentException(field, text, "a number from " + least + " to " + most);
        }
        return number;
    }

    private static ProblemException notFound(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.NOT_FOUND, detail));
    }
}
