package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.InstanceId;
import dev.roster.server.registry.InstanceKey;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryException;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.StoreException.StateFullException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the services registered that the JSON files of a folder define, and removes those that they no longer define. While any file is broken
 * nothing changes. For one thread.
 */
public final class DefinitionFolder {
    private static final int MAX_FILE_BYTES = 1024 * 1024;
    private static final Caller CALLER = new Caller("(definitions)", Role.APPLICATION, Caller.Means.NONE, "local",
            null);

    private final Path folder;
    private final Registrar registrar;
    private final CheckReader checks;
    private final OperatorWarnings troubles;

    DefinitionFolder(Path folder, Registrar registrar, CheckReader checks, OperatorWarnings troubles) {
        this.folder = folder;
        this.registrar = registrar;
        this.checks = checks;
        this.troubles = troubles;
    }

    /**
     * Reads all files, and changes nothing.
     *
     * @throws IOException naming the file that cannot be read or is wrong
     */
    public void verify() throws IOException {
        var _ = read();
    }

    /** Brings the registry in line with the files. One member does so at a time. */
    public void apply() {
        try {
            Collection<DeclaredService> defined = read();
            RegistrySnapshot seen = registrar.forChange(CALLER);
            defined.forEach(service -> register(seen, service));
            Set<InstanceKey> kept = defined.stream().map(service -> service.key(registrar.namespace()))
                    .collect(Collectors.toSet());
            registrar.current(CALLER).withAlias(ConsulTraits.PROTOCOL, DeclaredService.FILE).stream()
                    .map(RegisteredInstance::key).filter(key -> !kept.contains(key))
                    .forEach(key -> audited("instance.deregister", key, () -> registrar.deregister(CALLER, key)));
        } catch (IOException e) {
            troubles.note(OperatorWarnings.Kind.BROKEN_DEFINITIONS, CALLER,
                    "the services stay as they are. " + e.getMessage());
        }
    }

    private void register(RegistrySnapshot seen, DeclaredService service) {
        InstanceKey key = service.key(registrar.namespace());
        boolean unchanged = seen.findInstance(key).flatMap(DeclaredService::of)
                .filter(before -> service.after(before, true).registration().equals(before.registration())).isPresent();
        if (unchanged) {
            return;
        }
        try {
            audited("instance.register", key, () -> registrar.register(CALLER, seen, service, true));
            troubles.noteUnsupported(CALLER, service.checks());
        } catch (RegistryException | InvalidArgumentException | StateFullException e) {
            // Continue the round: its removals may free the missing capacity.
            troubles.note(OperatorWarnings.Kind.REFUSED_REGISTRATION, CALLER,
                    service.id() + " is not registered as its file says: " + e.getMessage());
        }
    }

    private static void audited(String action, InstanceKey key, Runnable change) {
        Map<String, String> target = Map.of("protocol", ConsulTraits.PROTOCOL, "namespace",
                key.service().namespace().value(), "service", key.service().name().value(), "id", key.id().value());
        var _ = AuditContext.during(new AuditContext.Act(CALLER, action, target, null), () -> {
            change.run();
            return key;
        });
    }

    private Collection<DeclaredService> read() throws IOException {
        Map<InstanceId, DeclaredService> services = new LinkedHashMap<>();
        Map<Path, Fields> files = new LinkedHashMap<>();
        for (Path file : files()) {
            byte[] content = Files.readAllBytes(file);
            reading(file, () -> {
                Fields fields = Fields.parse(content);
                files.put(file, fields);
                Stream.concat(fields.objects("service").stream(), fields.objects("services").stream())
                        .forEach(service -> addService(services, service, file));
            });
        }
        for (Map.Entry<Path, Fields> file : files.entrySet()) {
            reading(file.getKey(),
                    () -> ServiceReader.checksOf(file.getValue()).forEach(check -> addCheck(services, check)));
        }
        return services.values();
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException(folder + " is no folder");
        }
        try (Stream<Path> entries = Files.list(folder)) {
            List<Path> files = entries.filter(file -> file.getFileName().toString().matches("[^.].*\\.(json|hcl)"))
                    .sorted().toList();
            for (Path file : files) {
                // An empty file is most likely being written.
                if (file.toString().endsWith(".hcl") || Files.size(file) == 0 || Files.size(file) > MAX_FILE_BYTES) {
                    throw new IOException(file + ": expected JSON of 1 to " + MAX_FILE_BYTES + " bytes");
                }
            }
            return files;
        }
    }

    private static void reading(Path file, Runnable step) throws IOException {
        try {
            step.run();
        } catch (ConsulError | InvalidArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private void addService(Map<InstanceId, DeclaredService> services, Fields fields, Path file) {
        DeclaredService service = ServiceReader.read(fields, "", checks).with(DeclaredService.FILE,
                file.getFileName().toString());
        if (services.containsKey(service.key(registrar.namespace()).id())) {
            throw new ConsulError(400, "the ID " + service.id() + " is defined twice at " + service.declared().host());
        }
        put(services, service);
    }

    private void addCheck(Map<InstanceId, DeclaredService> services, Fields check) {
        String id = CheckReader.serviceId(check);
        List<DeclaredService> meant = services.values().stream().filter(service -> service.id().equals(id)).toList();
        if (meant.size() != 1) {
            throw new ConsulError(400,
                    "a check needs one service with the ID " + id + ", and there are " + meant.size());
        }
        DeclaredService service = meant.getFirst();
        put(services, service.withChecks(List.of(checks.read(check, check.text("Name"), service.declared()))));
    }

    private void put(Map<InstanceId, DeclaredService> services, DeclaredService service) {
        // Finds what is too large before anything is written.
        var _ = service.registration();
        services.put(service.key(registrar.namespace()).id(), service);
    }
}
