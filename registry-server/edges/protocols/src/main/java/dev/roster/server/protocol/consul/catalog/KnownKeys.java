package dev.roster.server.protocol.consul.catalog;

import dev.roster.internal.NearestName;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys that Consul knows in an object, including those that Roster ignores. A misspelt key is rejected, since the
 * definition would silently mean something else. Other unknown keys are only reported, since clients send some.
 */
final class KnownKeys {
    private static final String COMMON = " Token Namespace Partition PeerName CreateIndex ModifyIndex";

    static final KnownKeys CHECK = new KnownKeys("""
            ID CheckID Name Notes Status ServiceID TTL Interval Timeout HTTP Header Method Body DisableRedirects TCP
            TCPUseTLS UDP GRPC GRPCUseTLS H2PING H2PingUseTLS OSService TLSServerName TLSSkipVerify AliasNode
            AliasService Args Script ScriptArgs Shell DockerContainerID OutputMaxSize SuccessBeforePassing
            FailuresBeforeWarning FailuresBeforeCritical DeregisterCriticalServiceAfter Node Output ServiceName
            ServiceTags Type Definition ExposedPort""" + COMMON, Map.of());

    static final KnownKeys SERVICE = new KnownKeys("""
            ID Name Service Kind Tags Address TaggedAddresses Meta Port Ports SocketPath EnableTagOverride Proxy Connect
            Locality Datacenter ContentHash""" + COMMON,
            Map.of("Check", CHECK, "Checks", CHECK, "Weights", new KnownKeys("Passing Warning", Map.of())));

    static final KnownKeys CATALOG = new KnownKeys(
            "ID Node Address TaggedAddresses NodeMeta Datacenter SkipNodeUpdate Locality WriteRequest" + COMMON,
            Map.of("Service", SERVICE, "Check", CHECK, "Checks", CHECK));

    static final KnownKeys FILE = new KnownKeys("",
            Map.of("service", SERVICE, "services", SERVICE, "check", CHECK, "checks", CHECK));

    private static final KnownKeys QUERY_SERVICE = new KnownKeys(
            "Service Near OnlyPassing IgnoreCheckIDs Tags NodeMeta ServiceMeta Connect Peer SamenessGroup" + COMMON,
            Map.of("Failover", new KnownKeys("NearestN Datacenters Targets", Map.of())));

    static final KnownKeys QUERY = new KnownKeys("ID Name Session" + COMMON, Map.of("Service", QUERY_SERVICE,
            "DNS", new KnownKeys("TTL", Map.of()), "Template", new KnownKeys("Type Regexp RemoveEmptyTags", Map.of())));

    /** Below this length, two edits make another word, as host and port show. */
    private static final int LONG_NAME = 7;

    private static final Set<String> UNSET = Set.of("\"\"", "[]", "{}", "0", "false");

    private enum Source {
        FILE, REQUEST, CATALOG
    }

    /** By their folded form. */
    private final Map<String, String> names;
    private final Map<String, KnownKeys> nested;

    private KnownKeys(String plain, Map<String, KnownKeys> nested) {
        this.names = Stream.concat(Stream.of(plain.split("\\s+")), nested.keySet().stream())
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toMap(Fields::folded, name -> name));
        this.nested = new TreeMap<>(nested);
    }

    /**
     * Returns the unknown keys of a request. A client may send a variant of a key without a value or beside the key
     * itself, and programs that fill the catalog send whole records of their own.
     */
    List<String> inRequest(Fields fields) {
        return unknown(fields, equals(CATALOG) ? Source.CATALOG : Source.REQUEST);
    }

    /** Returns the unknown keys of a file. */
    List<String> inFile(Fields fields) {
        return unknown(fields, Source.FILE);
    }

    private List<String> unknown(Fields fields, Source source) {
        boolean file = source == Source.FILE;
        List<String> unknown = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (String name : fields.names()) {
            String folded = Fields.folded(name);
            if (!seen.add(folded) && file) {
                throw ConsulError.invalid("key", name, "each key once, in any spelling");
            }
            if (!names.containsKey(folded)) {
                intended(folded).filter(key -> file || (source == Source.REQUEST && !fields.has(key)
                        && !UNSET.contains(fields.node(name).toString()))).ifPresent(key -> {
                            throw new ConsulError(400, "Unknown key '%.100s': did you mean %s?".formatted(name, key));
                        });
                unknown.add(name);
            }
        }
        nested.forEach(
                (name, keys) -> fields.objects(name).forEach(inner -> unknown.addAll(keys.unknown(inner, source))));
        return unknown;
    }

    private Optional<String> intended(String folded) {
        String key = folded.replaceAll("[^\\p{L}\\p{N}]", "");
        List<String> close = names.keySet().stream().filter(name -> name.equals(key)
                || Math.min(name.length(), key.length()) >= LONG_NAME || (name.length() > 2 && isOneSlip(name, key)))
                .toList();
        return NearestName.among(close, key).map(names::get);
    }

    /** Returns whether one letter was added, dropped or replaced, or two neighbours were swapped. */
    private static boolean isOneSlip(String name, String key) {
        int at = Arrays.mismatch(name.toCharArray(), key.toCharArray());
        if (at == Math.min(name.length(), key.length())) {
            return Math.abs(name.length() - key.length()) == 1;
        }
        String left = name.substring(at + 1);
        String right = key.substring(at + 1);
        return left.equals(right) || left.equals(key.substring(at)) || right.equals(name.substring(at))
                || (!left.isEmpty()
                        && key.substring(at).equals(left.substring(0, 1) + name.charAt(at) + left.substring(1)));
    }
}
