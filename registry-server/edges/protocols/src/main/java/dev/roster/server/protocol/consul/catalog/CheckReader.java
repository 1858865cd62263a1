package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.instance.AgentChecks;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckRequest;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.CheckTls;
import dev.roster.server.registry.name.ForeignNames;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads check definitions. Spring's client ignores a rejected registration, so only what Consul rejects is rejected.
 * Times are clamped to Roster's ranges, and a check that members cannot run is critical, with the reason as output.
 *
 * @param deregisterAfter the operator's time for all checks that set none, zero for never; null if there is none
 * @param agent takes the active checks, which may then call any host; null if the members run them
 * @param delay for which the agent has queued the definitions
 */
record CheckReader(@Nullable Duration deregisterAfter, boolean unverifiedTls,
        @Nullable Consumer<AgentChecks.Definition> agent,
        Duration delay) {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LONGEST_TTL = Duration.ofDays(1);

    /** A client that has sent no heartbeat for so long is gone. A service whose probe fails may recover at any time. */
    private static final Duration TTL_REMOVAL = Duration.ofDays(1);

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final List<String> CALLS = List.of("HTTP", "TCP", "GRPC", "UDP", "H2PING", "OSService");

    /** To Consul's agent, these mean the service's own host. */
    private static final Set<String> OWN_HOST = Set.of("", "localhost", "127.0.0.1", "::1", "0.0.0.0");

    /** {@link URI} knows no hosts with underscores, which containers have. */
    private static final Pattern TARGET = Pattern.compile("(?:(?<scheme>(?i:https?))://)?(?:(?<user>[^/?@]*)@)?"
            + "(?<host>\\[[^\\]]*]|[^:/?#]*)(?::(?<port>\\d{1,5}))?(?<path>[/?][^#]*)?(?:#.*)?");

    CheckReader(@Nullable Duration deregisterAfter, boolean unverifiedTls) {
        this(deregisterAfter, unverifiedTls, null, Duration.ZERO);
    }

    /** Returns whether a status that a client has claimed this long ago no longer counts. */
    static boolean isOutdated(CheckMethod method, Duration delay) {
        return method instanceof CheckMethod.Report(Duration ttl) ? delay.compareTo(ttl) >= 0 : delay.isPositive();
    }

    /** Returns after what time a critical check that sets none removes its service; null for never. */
    @Nullable
    Duration removalTime(Duration unlessConfigured) {
        Duration after = Objects.requireNonNullElse(deregisterAfter, unlessConfigured);
        return after.isZero() ? null : clampRemoval(after);
    }

    private static Duration clampRemoval(Duration after) {
        return clamp(after, Check.MIN_DEREGISTER_AFTER, Check.MAX_DEREGISTER_AFTER);
    }

    /** Distinguishes a check from the empty object that clients send in place of none. */
    static boolean definesCheck(Fields fields) {
        return isScript(fields) || !kind(fields).isEmpty() || time(fields, "Interval").isPresent()
                || KnownKeys.CHECK.inRequest(fields).stream().map(fields::node)
                        .anyMatch(value -> value.isString() && !value.stringValue().isEmpty());
    }

    /** Returns the id that a check gives itself. */
    static String id(Fields fields, String otherwise) {
        return ServiceReader.textOr(fields, "CheckID", ServiceReader.textOr(fields, "ID", otherwise));
    }

    /** Returns the service of a check that is defined on its own; empty for a check of the node. */
    static String serviceId(Fields fields) {
        if (fields.text("Name").isEmpty()) {
            throw new ConsulError(400, "Missing check name");
        }
        return fields.text("ServiceID");
    }

    /** Returns the host that a check calls, unless that is the local one. */
    static Optional<String> calledHost(Fields fields) {
        return CALLS.stream().map(call -> TARGET.matcher(fields.text(call))).filter(Matcher::matches)
                .map(target -> bare(target.group("host"))).filter(host -> !OWN_HOST.contains(host)).findFirst();
    }

    static CheckStatus status(Fields fields) {
        return Wire.status(ServiceReader.textOr(fields, "Status", "critical"));
    }

    DeclaredCheck read(Fields fields, String defaultId, ForeignRegistration service) {
        String kind = kind(fields);
        validate(fields, kind);
        String id = id(fields, defaultId);
        return new DeclaredCheck(id, ServiceReader.textOr(fields, "Name", "Service '" + service.service() + "' check"),
                fields.text("Notes"), kind.toLowerCase(Locale.ROOT), result(fields, kind, id, service.host()));
    }

    private static String kind(Fields fields) {
        if (time(fields, "TTL").isPresent()) {
            return "TTL";
        }
        boolean alias = !fields.text("AliasService").isEmpty() || !fields.text("AliasNode").isEmpty();
        return CALLS.stream().filter(call -> !fields.text(call).isEmpty()).findFirst().orElse(alias ? "Alias" : "");
    }

    private static boolean isScript(Fields fields) {
        return !fields.texts("Args").isEmpty() || !fields.texts("ScriptArgs").isEmpty()
                || !fields.text("Script").isEmpty();
    }

    private static void validate(Fields fields, String kind) {
        if (isScript(fields)) {
            throw new ConsulError(400, "Scripts are disabled on this agent; have the script report to a TTL check,"
                    + " or define it as a command in a file of roster.agent.services");
        }
        if (kind.isEmpty()) {
            throw new ConsulError(400, "Invalid check: it needs a TTL above 0, or one of HTTP, TCP and GRPC. It has "
                    + Wire.cut(fields.names().toString()));
        }
        if (CALLS.contains(kind) != time(fields, "Interval").isPresent()) {
            throw new ConsulError(400, "Invalid check: Interval must be " + (CALLS.contains(kind) ? "> 0" : "left out")
                    + " for " + kind + " checks");
        }
    }

    private DeclaredCheck.Result result(Fields fields, String kind, String id, String host) {
        CheckStatus claimed = status(fields);
        Duration after = time(fields, "DeregisterCriticalServiceAfter").map(CheckReader::clampRemoval)
                .orElse(removalTime(kind.equals("TTL") ? TTL_REMOVAL : Duration.ZERO));
        try {
            CheckMethod method = method(fields, kind, host);
            CheckStatus initial = isOutdated(method, delay) ? CheckStatus.CRITICAL : claimed;
            if (agent != null && method instanceof CheckMethod.Call call) {
                String named = bare(target(fields, kind, host).group("host"));
                agent.accept(AgentChecks.Definition.of(ForeignNames.check(id),
                        named.isEmpty() || named.equals("0.0.0.0") ? "localhost" : named, call,
                        initial != CheckStatus.CRITICAL, !fields.flag("DisableRedirects")));
                // A result outlasts a partition, which must not count towards DeregisterCriticalServiceAfter.
                method = new CheckMethod.Report(LONGEST_TTL);
            }
            return new DeclaredCheck.Judged(
                    new Check(ForeignNames.check(id), method, initial, after));
        } catch (InvalidArgumentException e) {
            // Omit the value: it may be a secret, and every reader sees the output.
            return new DeclaredCheck.Fixed(CheckStatus.CRITICAL,
                    "Roster cannot run this check. For " + e.field() + " it expects " + e.expected(), false);
        }
    }

    private CheckMethod method(Fields fields, String kind, String host) {
        return switch (kind) {
            case "TTL" -> new CheckMethod.Report(clamp(time(fields, kind).orElseThrow(), SECOND, LONGEST_TTL));
            case "HTTP" -> http(fields, target(fields, kind, host));
            case "TCP" -> tcp(fields, target(fields, kind, host));
            case "GRPC" -> grpc(fields, target(fields, kind, host));
            default -> throw new InvalidArgumentException("the type", kind, "TTL, HTTP, TCP or GRPC");
        };
    }

    private Matcher target(Fields fields, String kind, String host) {
        Matcher target = TARGET.matcher(fields.text(kind));
        boolean http = kind.equals("HTTP");
        if (!target.matches() || target.group(http ? "scheme" : "port") == null) {
            throw new InvalidArgumentException(kind, null, http ? "a URL with http or https" : "host:port");
        }
        String named = bare(target.group("host"));
        if (agent == null && !OWN_HOST.contains(named) && !named.equals(bare(host))) {
            throw new InvalidArgumentException(kind, named,
                    "the address of the service, " + host + ": members call no other host");
        }
        return target;
    }

    private static String bare(String host) {
        return ForeignNames.fold(host.replace("[", "").replace("]", ""));
    }

    private CheckMethod http(Fields fields, Matcher url) {
        if (!fields.text("Body").isEmpty()) {
            throw new InvalidArgumentException("Body", null, "none");
        }
        if (url.group("user") != null) {
            throw new InvalidArgumentException("HTTP", null, "a URL without a user: send Authorization by Header");
        }
        boolean secure = url.group("scheme").equalsIgnoreCase("https");
        int port = Integer.parseInt(Objects.requireNonNullElse(url.group("port"), secure ? "443" : "80"));
        String path = Objects.requireNonNullElse(url.group("path"), "");
        return new CheckMethod.Http(path.startsWith("/") ? path : "/" + path, port, secure ? tls(fields) : null,
                schedule(fields),
                new CheckRequest(ServiceReader.textOr(fields, "Method", "GET"), headers(fields)));
    }

    /** The usual error quotes the value and is logged, but a header may be a secret. */
    private static Map<String, List<String>> headers(Fields fields) {
        try {
            return fields.textsMap("Header");
        } catch (ConsulError _) {
            throw new ConsulError(400, "Invalid Header, expected an object with a list of strings for each name");
        }
    }

    private static CheckMethod tcp(Fields fields, Matcher target) {
        if (fields.flag("TCPUseTLS")) {
            throw new InvalidArgumentException("TCPUseTLS", true, "false");
        }
        return new CheckMethod.Tcp(Integer.valueOf(target.group("port")), schedule(fields));
    }

    private CheckMethod grpc(Fields fields, Matcher target) {
        return new CheckMethod.Grpc(Objects.requireNonNullElse(target.group("path"), "/").substring(1),
                Integer.valueOf(target.group("port")), fields.flag("GRPCUseTLS") ? tls(fields) : null,
                schedule(fields));
    }

    private CheckTls tls(Fields fields) {
        boolean skip = fields.flag("TLSSkipVerify");
        if (skip && !unverifiedTls) {
            throw new InvalidArgumentException("TLSSkipVerify", true,
                    "false, unless roster.check.allow-unverified-tls is set");
        }
        String name = fields.text("TLSServerName");
        return new CheckTls(skip ? new CheckTls.Nobody() : new CheckTls.SystemAuthorities(),
                name.isEmpty() ? null : name);
    }

    private static Schedule schedule(Fields fields) {
        Duration interval = clamp(time(fields, "Interval").orElseThrow(), SECOND, Duration.ofHours(1));
        return new Schedule(interval,
                clamp(time(fields, "Timeout").orElse(DEFAULT_TIMEOUT), Duration.ofMillis(100), interval),
                Math.clamp(fields.number("SuccessBeforePassing", 1), 1, Schedule.MAX_IN_A_ROW),
                Math.clamp(fields.number("FailuresBeforeCritical", 1), 1, Schedule.MAX_IN_A_ROW));
    }

    private static Optional<Duration> time(Fields fields, String name) {
        return fields.duration(name).filter(Duration::isPositive);
    }

    private static Duration clamp(Duration time, Duration least, Duration most) {
        return Duration.ofMillis(Math.clamp(time.toMillis(), least.toMillis(), most.toMillis()));
    }
}
