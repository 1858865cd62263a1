package dev.roster.server.agent.services;

import dev.roster.api.registry.InstanceStatus;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckTls;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads a file of definitions, in YAML or JSON. Its fields are those of a registration by the API. */
final class DefinitionReader {
    private static final List<String> METHODS = List.of("http", "tcp", "grpc", "command");

    private DefinitionReader() {}

    /** A definition, and the line at which it begins. */
    record Found(Definition definition, int line) {}

    /**
     * Reads an instance from each document of a text.
     *
     * @throws DefinitionException at the first error
     */
    static List<Found> read(String text, Defaults defaults) {
        List<Found> all = new ArrayList<>();
        try {
            // YAML does not allow the tabs with which JSON may be indented.
            String yaml = text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
            for (Node document : new Yaml(new SafeConstructor(new LoaderOptions()))
                    .composeAll(new StringReader(yaml))) {
                if (!document.getTag().equals(Tag.NULL)) {
                    Fields fields = new Fields("a definition", document, "service", "id", "namespace", "host", "port",
                            "secure", "ports",
                            "zone", "cluster", "version", "tags", "weight", "metadata", "ttl", "checks");
                    all.add(new Found(fields.checked(() -> definition(fields, defaults)), fields.line()));
                }
            }
        } catch (MarkedYAMLException e) {
            throw new DefinitionException(e.getProblemMark().getLine() + 1,
                    "this is neither YAML nor JSON: " + e.getProblem());
        } catch (YAMLException | NumberFormatException e) {
            throw new DefinitionException(1, "this is neither YAML nor JSON: " + e.getMessage());
        }
        if (all.isEmpty()) {
            throw new DefinitionException(1,
                    "there is no definition, expected service and port; delete the file to remove its instances");
        }
        return all;
    }

    private static Definition definition(Fields fields, Defaults defaults) {
        ServiceKey service = new ServiceKey(
                fields.text("namespace").map(NamespaceName::new).orElse(defaults.namespace()),
                new ServiceName(fields.text("service")
                        .orElseThrow(() -> fields.missing("service", "its name, such as service: orders"))));
        Endpoint endpoint = new Endpoint(fields.text("host").orElse(defaults.host()),
                fields.whole("port").orElseThrow(() -> fields.missing("port", "1 to 65535, such as port: 8080")),
                fields.flag("secure").orElse(false), fields.map("ports", Fields::whole));
        Traits traits = new Traits(fields.text("zone").orElse(null), fields.text("cluster").orElse(null),
                fields.text("version").orElse(null),
                fields.texts("tags"), fields.number("weight").orElse(Traits.DEFAULT_WEIGHT),
                fields.map("metadata", Fields::text));
        InstanceId id = fields.text("id").map(InstanceId::new)
                .orElseGet(() -> ForeignNames.id(endpoint.host() + ":" + endpoint.port()));
        List<LocalCheck> checks = fields.list("checks").stream()
                .map(node -> new Fields("a check", node, "id", "http", "tcp", "grpc", "command", "host", "interval",
                        "timeout", "successes", "failures"))
                .map(check -> check.checked(() -> check(check, endpoint))).toList();
        return new Definition(new InstanceKey(service, id), endpoint, traits, InstanceStatus.UP,
                fields.duration("ttl").orElse(Registration.DEFAULT_TTL), checks);
    }

    private static LocalCheck check(Fields check, Endpoint instance) {
        List<String> methods = METHODS.stream().filter(check::has).toList();
        if (methods.size() != 1) {
            throw new DefinitionException(check.line(),
                    "a check has " + methods.size() + " methods, expected just one of " + String.join(", ", METHODS));
        }
        CheckId id = new CheckId(check.text("id").orElse(methods.getFirst()));
        Schedule schedule = Durations.schedule(check.duration("interval"), check.duration("timeout"),
                check.whole("successes").orElse(1),
                check.whole("failures").orElse(Schedule.DEFAULT_FAILURES));
        Endpoint called = new Endpoint(check.text("host").orElse(instance.host()), instance.port(), false, Map.of());
        return call(check, schedule).<LocalCheck>map(method -> new LocalCheck.Call(id, called, method))
                .orElseGet(() -> new LocalCheck.Command(id, command(check), schedule));
    }

    private static Optional<CheckMethod.Call> call(Fields check, Schedule schedule) {
        return Stream.<Optional<CheckMethod.Call>>of(
                check.fields("tcp", "port").map(tcp -> new CheckMethod.Tcp(tcp.whole("port").orElse(null), schedule)),
                check.fields("http", "path", "port", "tls")
                        .map(http -> new CheckMethod.Http(http.text("path").orElse("/"),
                                http.whole("port").orElse(null), tls(http), schedule)),
                check.fields("grpc", "service", "port", "tls")
                        .map(grpc -> new CheckMethod.Grpc(grpc.text("service").orElse(""),
                                grpc.whole("port").orElse(null), tls(grpc), schedule)))
                .flatMap(Optional::stream).findFirst();
    }

    private static @Nullable CheckTls tls(Fields method) {
        return method.fields("tls", "ca", "serverName", "verify").map(tls -> tls.checked(() -> {
            CheckTls.Trust trust = tls.text("ca").<CheckTls.Trust>map(CheckTls.Authorities::parse)
                    .orElseGet(CheckTls.SystemAuthorities::new);
            return new CheckTls(tls.flag("verify").orElse(true) ? trust : new CheckTls.Nobody(),
                    tls.text("serverName").orElse(null));
        })).orElse(null);
    }

    private static List<String> command(Fields check) {
        List<String> command = check.texts("command");
        if (command.isEmpty() || command.getFirst().isBlank()) {
            throw check.missing("the program of command", "it with its arguments, such as [pg_isready, -q]");
        }
        if (check.has("host")) {
            throw new DefinitionException(check.line(), "a check with a command has a host, expected none");
        }
        return command;
    }
}
