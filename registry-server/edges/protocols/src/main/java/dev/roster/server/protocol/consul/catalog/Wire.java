package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.consul.filter.Filter;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.instance.CheckStatus;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The response records. They define both the JSON and the selectors of filters, so the two cannot diverge. */
final class Wire {
    static final String PASSING = "passing";
    static final String WARNING = "warning";
    static final String CRITICAL = "critical";

    private static final JsonMapper JSON = JsonMapper.builder().propertyNamingStrategy(new FieldNames())
            .disable(SerializationFeature.WRAP_EXCEPTIONS).build();

    private Wire() {}

    record Node(String id, String node, String address, String datacenter, Map<String, String> taggedAddresses,
            Map<String, String> meta, long createIndex, long modifyIndex) {}

    record Service(String kind, String id, String service, List<String> tags, String address,
            Map<String, Address> taggedAddresses, Map<String, String> meta, int port, Weights weights,
            boolean enableTagOverride, String datacenter, long createIndex, long modifyIndex) {}

    record Address(String address, int port) {
        /** Reads {@code host:port}. */
        static Address parse(String text) {
            int colon = text.lastIndexOf(':');
            return new Address(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
        }
    }

    record Weights(int passing, int warning) {}

    /** A check; one of a node has no service. */
    record Check(String node, String checkId, String name, String status, String notes, String output, String serviceId,
            String serviceName, List<String> serviceTags, String type, long createIndex, long modifyIndex) {}

    record HealthEntry(Node node, Service service, List<Check> checks) {}

    record CatalogEntry(String id, String node, String address, String datacenter, Map<String, String> taggedAddresses,
            Map<String, String> nodeMeta, String serviceKind, String serviceId, String serviceName,
            List<String> serviceTags, String serviceAddress, Map<String, Address> serviceTaggedAddresses,
            Weights serviceWeights, Map<String, String> serviceMeta, int servicePort, boolean serviceEnableTagOverride,
            long createIndex, long modifyIndex) {

        static CatalogEntry of(Node node, Service service) {
            return new CatalogEntry(node.id, node.node, node.address, node.datacenter, node.taggedAddresses, node.meta,
                    service.kind, service.id, service.service, service.tags, service.address, service.taggedAddresses,
                    service.weights, service.meta, service.port, service.enableTagOverride, service.createIndex,
                    service.modifyIndex);
        }
    }

    static String label(CheckStatus status) {
        return switch (status) {
            case PASSING -> PASSING;
            case WARNING -> WARNING;
            case CRITICAL -> CRITICAL;
        };
    }

    static CheckStatus status(String label) {
        return switch (label) {
            case PASSING -> CheckStatus.PASSING;
            case WARNING -> CheckStatus.WARNING;
            case CRITICAL -> CheckStatus.CRITICAL;
            default -> throw new InvalidArgumentException("Status", label, "passing, warning or critical");
        };
    }

    /** Truncates free text to the stored length. */
    static String cut(String text) {
        int most = CheckState.MAX_OUTPUT_CHARACTERS;
        return text.codePointCount(0, text.length()) <= most
                ? text
                : text.substring(0, text.offsetByCodePoints(0, most));
    }

    /** Returns a UUID that is the same for a text on every member. */
    static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns JSON of records, maps, lists and iterators. */
    static Response reply(@Nullable Object value) {
        BoundedBytes bytes = new BoundedBytes();
        JSON.writeValue(bytes, value);
        return Responses.raw(bytes.toByteArray()).withHeader("Content-Type", "application/json");
    }

    /** Returns entries ordered by a key; of those with the same key the last. */
    static <T> Map<String, T> keyed(Stream<T> entries, Function<T, String> key) {
        return entries.collect(Collectors.toMap(key, entry -> entry, (_, last) -> last, TreeMap::new));
    }

    static ObjectNode tree(Record value) {
        return JSON.valueToTree(value);
    }

    private static final class BoundedBytes extends ByteArrayOutputStream {
        /** Half of the minimum memory of the ports; enough for the largest service with typical entries. */
        private static final int MAX_MEBIBYTES = 32;

        @Override
        public synchronized void write(byte[] piece, int from, int length) {
            if (size() + length > MAX_MEBIBYTES << 20) {
                throw new ConsulError(400, "The response would exceed " + MAX_MEBIBYTES + " MiB: ask with a filter");
            }
            super.write(piece, from, length);
        }
    }

    private static final class FieldNames extends PropertyNamingStrategies.NamingBase {
        private static final long serialVersionUID = 1L;

        @Override
        public String translate(String component) {
            return switch (component) {
                case "dns" -> "DNS";
                case "ttl" -> "TTL";
                default -> Filter.fieldName(component);
            };
        }
    }
}
