package dev.roster.server.protocol.dns;

import dev.roster.server.protocol.plugin.NamedQueries;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ForeignNames;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

/** The records of the registry. Thread-safe; never blocks. */
public final class Zone {

    /** Least that a record takes in a message: one with an IPv4 address. */
    private static final int MIN_RECORD_BYTES = 16;

    /** Longest string of a TXT record (RFC 1035, section 3.3). */
    private static final int MAX_TEXT_BYTES = 255;

    /** The times of an SOA record that only secondary servers read, of which there are none. */
    private static final long TRANSFER_SECONDS = 3600;

    private static final Name REVERSE = Name.fromConstantString("arpa.");

    private final ZoneRules rules;
    private final List<Name> domains;
    private final Supplier<RegistrySnapshot> snapshots;
    private final Supplier<Optional<String>> ownHost;
    private final Supplier<RandomGenerator> random;
    private final Pools pools;
    private final Function<String, Optional<NamedQueries.Found>> queries;

    /** Creates a zone without prepared queries. */
    public Zone(ZoneRules rules, Supplier<RegistrySnapshot> snapshots, Supplier<Optional<String>> ownHost,
            Supplier<RandomGenerator> random) {
        this(rules, snapshots, ownHost, random, _ -> Optional.empty());
    }

    /**
     * Creates the zone.
     *
     * @param snapshots gives the services that DNS may expose; throws while they are not known
     * @param ownHost where clients reach this member
     * @param random gives a generator for the calling thread
     * @param queries runs the prepared query of a name
     */
    Zone(ZoneRules rules, Supplier<RegistrySnapshot> snapshots, Supplier<Optional<String>> ownHost,
            Supplier<RandomGenerator> random, Function<String, Optional<NamedQueries.Found>> queries) {
        this.rules = rules;
        this.queries = queries;
        this.domains = rules.domains().stream().map(domain -> Host.name(domain, Name.root).orElseThrow()).toList();
        this.snapshots = snapshots;
        this.ownHost = ownHost;
        this.random = random;
        this.pools = new Pools(rules.onlyPassing());
    }

    /**
     * Answers a question; empty if the name is outside the zone.
     *
     * @param maxBytes size of the message; only enough instances to overfill it are selected
     */
    Optional<Answer> answer(Name name, int type, int maxBytes) {
        int most = Math.min(rules.maxAnswers(), maxBytes / MIN_RECORD_BYTES);
        return domains.stream().filter(name::subdomain).max(Comparator.comparingInt(Name::labels))
                .map(domain -> new Lookup(name, type, domain, most).answer())
                .or(() -> type == Type.PTR && name.subdomain(REVERSE) ? reverse(name) : Optional.empty());
    }

    private Optional<Answer> reverse(Name name) {
        try {
            return Nodes.nameFor(snapshots.get(), ReverseMap.fromName(name))
                    .flatMap(labels -> Host.name(labels + "." + rules.datacenter(), domains.getFirst()))
                    .map(target -> Answer.of(List.of(new PTRRecord(name, DClass.IN, rules.ttl().toSeconds(), target)),
                            List.of()));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** One question about a name of ours. Records carry the name as it was asked, since resolvers compare its case. */
    private final class Lookup {

        private final RegistrySnapshot registry = snapshots.get();
        private final long ttl = rules.ttl().toSeconds();
        private final Name name;
        private final int type;
        private final Name domain;
        private final int most;

        Lookup(Name name, int type, Name domain, int most) {
            this.name = name;
            this.type = type;
            this.domain = domain;
            this.most = most;
        }

        Answer answer() {
            List<String> labels = IntStream.range(0, name.labels() - domain.labels())
                    .mapToObj(name.canonicalize()::getLabelString).toList();
            return switch (Subject.of(labels, rules.datacenter())) {
                case Subject.Service(List<Subject.Reading> readings) -> service(readings);
                case Subject.PreparedQuery(String query) ->
                    queries.apply(query).map(this::result).orElseGet(() -> nothing(Rcode.NXDOMAIN));
                case Subject.Node(String node) ->
                    Nodes.named(registry, node).map(this::node).orElseGet(() -> nothing(Rcode.NXDOMAIN));
                case Subject.Address(InetAddress address) ->
                    found(Stream.of(new Host.Numeric(address).asRecord(name, ttl)));
                case Subject.NameServer _ -> found(self().map(host -> host.asRecord(name, ttl)).stream());
                case Subject.Apex _ -> found(Stream.of(soa(name), new NSRecord(name, DClass.IN, ttl, nameServer())));
                case Subject.Branch _ -> nothing(Rcode.NOERROR);
                case Subject.Nothing _ -> nothing(Rcode.NXDOMAIN);
            };
        }

        private Answer service(List<Subject.Reading> readings) {
            for (Subject.Reading reading : readings) {
                Optional<IndexedService> service = registry.find(reading.service());
                if (service.isPresent()) {
                    return instances(pools.of(service.get(), reading.tag()), rules.ttlSeconds(reading.service()));
                }
            }
            return nothing(Rcode.NXDOMAIN);
        }

        private Answer result(NamedQueries.Found found) {
            Duration own = found.ttl();
            return instances(pools.of(found),
                    own == null
                            ? rules.ttlSeconds(ForeignNames.fold(found.service()))
                            : Math.min(own.toSeconds(), Integer.MAX_VALUE));
        }

        private Answer instances(Pool pool, long seconds) {
            if (pool.targets().isEmpty()) {
                return nothing(Rcode.NXDOMAIN);
            }
            if (type == Type.SRV) {
                return locations(Pool.sample(pool.targets(), most, random.get()), seconds);
            }
            // A name has addresses or one alias, never both (RFC 2181, section 10.1).
            List<? extends Host> hosts = pool.addressesFor(Type.ANY).isEmpty()
                    ? Pool.sample(pool.names(), 1, random.get())
                    : Pool.sample(pool.addressesFor(type), most, random.get());
            return found(hosts.stream().map(host -> host.asRecord(name, seconds)));
        }

        private Answer locations(List<Pool.Target> targets, long seconds) {
            Name addresses = below("addr." + rules.datacenter());
            List<Record> records = new ArrayList<>();
            Map<Host, Record> additional = new LinkedHashMap<>();
            for (Pool.Target target : targets) {
                Name host = target.host().target(addresses);
                records.add(new SRVRecord(name, DClass.IN, seconds, 1, target.weight(), target.port(), host));
                if (target.host() instanceof Host.Numeric address) {
                    additional.put(address, address.asRecord(host, seconds));
                }
            }
            return Answer.of(records, List.copyOf(additional.values()));
        }

        private Answer node(RegisteredInstance instance) {
            if (type == Type.TXT) {
                return found(ConsulTraits.nodeMeta(instance).entrySet().stream()
                        .map(entry -> text(entry.getKey() + "=" + entry.getValue())));
            }
            return found(Nodes.hostOf(instance).map(host -> host.asRecord(name, ttl)).stream());
        }

        /** From bytes, since the library reads escapes in strings and rejects long ones. */
        private Record text(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            ByteArrayOutputStream strings = new ByteArrayOutputStream();
            for (int at = 0; at < bytes.length; at += MAX_TEXT_BYTES) {
                int length = Math.min(MAX_TEXT_BYTES, bytes.length - at);
                strings.write(length);
                strings.write(bytes, at, length);
            }
            return Record.newRecord(name, Type.TXT, DClass.IN, ttl, strings.toByteArray());
        }

        private Answer found(Stream<Record> all) {
            List<Record> asked = all
                    .filter(one -> type == Type.ANY || one.getType() == type || one.getType() == Type.CNAME).toList();
            return asked.isEmpty() ? nothing(Rcode.NOERROR) : Answer.of(asked, List.of());
        }

        /** The SOA record tells resolvers how long this holds (RFC 2308). */
        private Answer nothing(int code) {
            return new Answer(code, true, List.of(), List.of(soa(domain)), List.of());
        }

        private Record soa(Name owner) {
            long seconds = rules.negativeTtl().toSeconds();
            return new SOARecord(owner, DClass.IN, seconds, below("ns"), below("hostmaster"),
                    Integer.toUnsignedLong((int) registry.revision()),
                    TRANSFER_SECONDS, TRANSFER_SECONDS, TRANSFER_SECONDS, seconds);
        }

        private Name nameServer() {
            return self().orElse(null) instanceof Host.Named(Name host) ? host : below("ns");
        }

        private Optional<Host> self() {
            return ownHost.get().flatMap(Host::of);
        }

        private Name below(String labels) {
            return Host.name(labels, domain).orElseThrow();
        }
    }
}
