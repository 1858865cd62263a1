package dev.roster.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Lists and watches one kind of object in one namespace, with one object in memory at a time. Used by one thread.
 *
 * <p>Fabric8's informers can neither ask for metadata only, nor notice a silent connection within minutes.
 */
final class ResourceFeed {
    /** The API server ends each watch after this time, so one that lasts until {@link Deadlines#USUAL} is silent. */
    private static final Duration WATCH = Duration.ofSeconds(20);

    /** Sends a GET, and returns the body of a successful response. */
    interface Api {
        InputStream get(String target, String accept) throws IOException, InterruptedException;
    }

    /** An error of the API server, as a response or within a watch. */
    static final class Rejected extends IOException {
        private static final long serialVersionUID = 1;

        private final int code;

        Rejected(int code, byte[] status) {
            super(message(code, status));
            this.code = code;
        }

        private static String message(int code, byte[] status) {
            try {
                return JsonMapper.shared().readTree(status).path("message").asString("HTTP status " + code);
            } catch (JacksonException _) {
                return "HTTP status " + code;
            }
        }
    }

    private final Api api;
    private final String target;
    private final boolean metadataOnly;
    private final int pageSize;
    private String version = "";

    /** Of ConfigMaps and Pods it reads only the metadata. An empty label selector selects all objects. */
    ResourceFeed(Api api, Class<? extends HasMetadata> type, String namespace, String selector) {
        this.api = api;
        String group = HasMetadata.getGroup(type);
        target = "%s/%s/namespaces/%s/%s?labelSelector=%s".formatted(group.isEmpty() ? "/api" : "/apis/" + group,
                HasMetadata.getVersion(type), namespace, HasMetadata.getPlural(type), encode(selector));
        metadataOnly = type == ConfigMap.class || type == Pod.class;
        // The API server still loads the contents of a page.
        pageSize = type == ConfigMap.class ? 16 : 100;
    }

    /** False before the first list, and when the API server no longer has the changes since the last event. */
    boolean canWatch() {
        return !version.isEmpty();
    }

    /** Passes on all objects. It is a consistent read, since a stale one could cause deletions. */
    void list(Consumer<JsonNode> objects) {
        JsonNode metadata = MissingNode.getInstance();
        do {
            try (InputStream body = get("&limit=" + pageSize + "&continue=" + encode(nextPage(metadata)),
                    "PartialObjectMetadataList")) {
                metadata = readPage(body, objects);
            } catch (IOException e) {
                throw failure(e);
            }
        } while (!nextPage(metadata).isEmpty());
        version = metadata.path("resourceVersion").asString("");
        if (version.isEmpty()) {
            throw new SyncException("the response is not a list of objects");
        }
    }

    private static String nextPage(JsonNode metadata) {
        return metadata.path("continue").asString("");
    }

    /** Returns the page's metadata. */
    private static JsonNode readPage(InputStream body, Consumer<JsonNode> objects) {
        JsonNode metadata = MissingNode.getInstance();
        try (JsonParser parser = JsonMapper.shared().createParser(body)) {
            parser.nextToken();
            for (String field = parser.nextName(); field != null; field = parser.nextName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        objects.accept(parser.readValueAsTree());
                    }
                } else if (field.equals("metadata")) {
                    metadata = parser.readValueAsTree();
                } else {
                    parser.skipChildren();
                }
            }
        }
        return metadata;
    }

    /** Passes on the changes since the last list or event, until the API server ends the watch. */
    void watch(Runnable connected, Consumer<JsonNode> changed, Consumer<JsonNode> deleted) {
        try (var lines = new BufferedReader(new InputStreamReader(get("&watch=true&allowWatchBookmarks=true"
                + "&timeoutSeconds=" + WATCH.toSeconds() + "&resourceVersion=" + encode(version),
                "PartialObjectMetadata"), UTF_8))) {
            connected.run();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode event = JsonMapper.shared().readTree(line);
                JsonNode object = event.path("object");
                switch (event.path("type").asString("")) {
                    case "ADDED", "MODIFIED" -> changed.accept(object);
                    case "DELETED" -> deleted.accept(object);
                    case "ERROR" -> throw new Rejected(object.path("code").asInt(0), object.toString().getBytes(UTF_8));
                    default -> {
                        // A bookmark has only a version.
                    }
                }
                version = object.path("metadata").path("resourceVersion").asString(version);
            }
        } catch (IOException e) {
            // The version is too old (410), or too new after a restore of etcd (504).
            if (!(e instanceof Rejected rejected && (rejected.code == 410 || rejected.code == 504))) {
                throw failure(e);
            }
            version = "";
        }
    }

    private InputStream get(String parameters, String metadataKind) throws IOException {
        try {
            return api.get(target + parameters,
                    "application/json" + (metadataOnly ? ";as=" + metadataKind + ";g=meta.k8s.io;v=v1" : ""));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private static RuntimeException failure(IOException e) {
        return e instanceof Rejected ? new SyncException(String.valueOf(e.getMessage())) : new UncheckedIOException(e);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, UTF_8);
    }
}
