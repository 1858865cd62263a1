package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services that a folder's files define together. A rejected file contributes what the registry has from it, which
 * therefore outlasts restarts and changes of the leader.
 */
final class DefinitionSet {
    /** Begins the detail that names the file of a check which is defined outside its service. */
    private static final String CHECK_FILE = "checkFile.";
    private static final Pattern INVISIBLE = Pattern.compile("^\\p{Z}|\\p{Z}$|\\p{C}");

    private final CheckReader reader;
    private final Map<List<String>, DeclaredService> registered = new LinkedHashMap<>();
    private final Map<List<String>, DeclaredService> services = new LinkedHashMap<>();
    private final List<DefinitionFile> files = new ArrayList<>();
    private final Map<String, String> rejected = new TreeMap<>();

    /** @param present the registered services that came from files */
    DefinitionSet(List<Path> paths, List<DeclaredService> present, CheckReader reader) {
        this.reader = reader;
        present.forEach(service -> registered.put(identity(service), service));
        paths.forEach(
                path -> accepts(path.getFileName().toString(), () -> files.add(DefinitionFile.read(path, reader))));
        // Of two files that define one service, the new one is rejected.
        Set<String> inUse = present.stream().map(DefinitionSet::fileOf).collect(Collectors.toSet());
        files.sort(Comparator.comparing(file -> !inUse.contains(file.name())));
        files.stream().filter(file -> file.isUnrelated() && inUse.contains(file.name()))
                .forEach(file -> rejected.put(file.name(), "It has only the unknown keys " + file.ignored()));
        do {
            files.removeIf(file -> rejected.containsKey(file.name()));
        } while (!combine());
    }

    Collection<DeclaredService> services() {
        return services.values();
    }

    /** Returns a message for each rejected file. */
    List<String> errors() {
        return rejected.entrySet().stream()
                .map(file -> file.getKey() + " is rejected and changes nothing. " + file.getValue()).toList();
    }

    /** Returns a message for each accepted file with unknown keys, and for each name that is probably mistyped. */
    List<String> warnings() {
        Stream<String> keys = files.stream().filter(file -> !file.ignored().isEmpty())
                .map(file -> file.name() + " has unknown keys, which are ignored: " + file.ignored());
        Stream<String> names = services.values().stream().flatMap(service -> Stream
                .of(service.declared().service(), service.id(), service.declared().host())
                .distinct().filter(INVISIBLE.asPredicate())
                .map(name -> fileOf(service) + ": '" + name + "' has surrounding spaces or invisible characters"));
        return Stream.concat(keys, names).toList();
    }

    /** Returns false as soon as it rejects a file. */
    private boolean combine() {
        services.clear();
        if (!files.stream().allMatch(file -> accepts(file.name(), () -> file.services().forEach(this::add)))) {
            return false;
        }
        registered.values().stream().filter(service -> rejected.containsKey(fileOf(service)))
                .forEach(service -> services.putIfAbsent(identity(service), service));
        return files.stream()
                .allMatch(file -> accepts(file.name(), () -> file.checks().forEach(check -> addCheck(file, check))));
    }

    private boolean accepts(String file, Runnable step) {
        try {
            step.run();
            return true;
        } catch (ConsulError | InvalidArgumentException e) {
            rejected.put(file, String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void add(DeclaredService defined) {
        DeclaredService other = services.get(identity(defined));
        if (other != null) {
            throw new ConsulError(400, "The ID " + defined.id() + " is defined twice at " + defined.declared().host()
                    + ", first in " + fileOf(other));
        }
        DeclaredService service = defined;
        DeclaredService before = registered.getOrDefault(identity(defined), defined);
        for (DeclaredCheck check : before.checks()) {
            String file = before.details().getOrDefault(CHECK_FILE + check.id(), "");
            service = rejected.containsKey(file) ? withCheck(service, check, file) : service;
        }
        put(service);
    }

    private void addCheck(DefinitionFile file, Fields check) {
        String id = CheckReader.serviceId(check);
        if (id.isEmpty()) {
            String host = CheckReader.calledHost(check).orElseGet(() -> onlyHost(file, check));
            add(NodeCheckInstances.declare(check, host, reader).with(DeclaredService.FILE, file.name()));
            return;
        }
        List<DeclaredService> meant = services.values().stream().filter(service -> service.id().equals(id)).toList();
        if (meant.size() != 1) {
            throw new ConsulError(400,
                    "A check needs one service with the ID " + id + ", and there are " + meant.size());
        }
        DeclaredService service = meant.getFirst();
        put(withCheck(service, reader.read(check, check.text("Name"), service.declared()), file.name()));
    }

    private String onlyHost(DefinitionFile file, Fields check) {
        List<String> hosts = (file.services().isEmpty() ? services.values() : file.services()).stream()
                .filter(service -> !service.isNodeCheck()).map(service -> service.declared().host()).distinct()
                .toList();
        if (hosts.size() != 1) {
            throw new ConsulError(400, "The host of the check " + check.text("Name")
                    + " is unclear. Give it a service_id, or move it to a file with the services of one address");
        }
        return hosts.getFirst();
    }

    private static DeclaredService withCheck(DeclaredService service, DeclaredCheck check, String file) {
        return service.withChecks(List.of(check)).with(CHECK_FILE + check.id(), file);
    }

    private void put(DeclaredService service) {
        // Finds what is too large before anything is written.
        var _ = service.registration();
        services.put(identity(service), service);
    }

    private static List<String> identity(DeclaredService service) {
        return List.of(service.node(), service.id());
    }

    private static String fileOf(DeclaredService service) {
        return service.details().getOrDefault(DeclaredService.FILE, "");
    }
}
