package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads definitions of services, which the agent, the catalog and files write nearly alike. */
final class ServiceReader {
    private static final int MAX_PORT = 65535;
    private static final int MAX_WEIGHT = 65535;
    private static final Set<String> ANY_ADDRESS = Set.of("0.0.0.0", "::", "[::]");

    private ServiceReader() {}

    /**
     * Reads one for the agent, with its checks.
     *
     * @param defaultAddress used if the definition has none; empty if an address is required
     */
    static DeclaredService read(Fields fields, String defaultAddress, CheckReader reader) {
        DeclaredService service = withoutChecks(fields, fields.text("Name"), defaultAddress);
        List<Fields> defined = checksOf(fields).stream().filter(CheckReader::definesCheck).toList();
        List<DeclaredCheck> checks = new ArrayList<>();
        for (Fields check : defined) {
            String id = "service:" + service.id() + (defined.size() > 1 ? ":" + (checks.size() + 1) : "");
            checks.add(reader.read(check, id, service.declared()));
        }
        return service.withChecks(checks);
    }

    static List<Fields> checksOf(Fields fields) {
        return Stream.concat(fields.objects("Check").stream(), fields.objects("Checks").stream()).toList();
    }

    static DeclaredService withoutChecks(Fields fields, String name, String defaultAddress) {
        if (name.isEmpty()) {
            throw new ConsulError(400, "Missing service name");
        }
        refuseMesh(fields);
        String address = textOr(fields, "Address", defaultAddress);
        if (address.isEmpty() || ANY_ADDRESS.contains(address)) {
            throw new ConsulError(400,
                    "Invalid service address \"" + address + "\": set Address to where others reach the service");
        }
        ForeignRegistration declared = new ForeignRegistration(name, textOr(fields, "ID", name), address,
                number(fields, "Port", 0, MAX_PORT),
                fields.texts("Tags"), fields.textMap("Meta"));
        int weight = fields.object("Weights").map(weights -> number(weights, "Passing", 1, MAX_WEIGHT)).orElse(1);
        return new DeclaredService(declared, weight, details(fields), List.of());
    }

    private static void refuseMesh(Fields fields) {
        boolean connects = fields.object("Connect")
                .filter(connect -> connect.flag("Native") || connect.has("SidecarService")).isPresent();
        if (connects || !textOr(fields, "Kind", "typical").equals("typical")) {
            throw new ConsulError(400, "Roster has no service mesh: register the service without Kind and Connect");
        }
        if (!fields.text("SocketPath").isEmpty()) {
            throw new ConsulError(400, "SocketPath is not supported: register the service with Address and Port");
        }
    }

    private static Map<String, String> details(Fields fields) {
        Map<String, String> details = new HashMap<>();
        fields.object("Weights").ifPresent(weights -> details.put(ConsulTraits.WARNING_WEIGHT,
                Integer.toString(number(weights, "Warning", 0, MAX_WEIGHT))));
        if (fields.flag("EnableTagOverride")) {
            details.put(DeclaredService.TAG_OVERRIDE, "true");
        }
        fields.object("TaggedAddresses").ifPresent(tagged -> {
            for (String tag : tagged.names()) {
                tagged.object(tag).ifPresent(at -> details.put(DeclaredService.TAGGED_ADDRESS_PREFIX + tag,
                        at.text("Address") + ":" + number(at, "Port", 0, MAX_PORT)));
            }
        });
        return details;
    }

    static String textOr(Fields fields, String name, String otherwise) {
        String text = fields.text(name);
        return text.isEmpty() ? otherwise : text;
    }

    private static int number(Fields fields, String name, int least, int most) {
        long value = fields.number(name, 0);
        if (value < least || value > most) {
            throw new InvalidArgumentException(name, value, least + " to " + most);
        }
        return (int) value;
    }
}
