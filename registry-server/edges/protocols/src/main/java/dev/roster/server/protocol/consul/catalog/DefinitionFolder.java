package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.capacity.Reserve;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryException;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the services registered that the JSON files of a folder define, and removes those that they no longer define. A broken file
 * changes nothing. For one thread.
 */
public final class DefinitionFolder {
    private static final Caller CALLER = new Caller("(definitions)", Role.APPLICATION, Caller.Means.NONE, "local",
            null);

    private final Path folder;
    private final Registrar registrar;
    private final CheckReader checks;
    private final OperatorWarnings troubles;
    private List<String> errors = List.of();
    private List<String> warnings = List.of();

    DefinitionFolder(Path folder, Registrar registrar, CheckReader checks, OperatorWarnings troubles) {
        this.folder = folder;
        this.registrar = registrar;
        this.checks = checks;
        this.troubles = troubles;
    }

    /** Returns what the last round has rejected. */
    List<String> errors() {
        return errors;
    }

    /** Brings the registry in line with the files. One member does so at a time. */
    public void apply() {
        try {
            RegistrySnapshot seen = registrar.forChange(CALLER);
            DefinitionSet set = new DefinitionSet(files(), seen.withAlias(ConsulTraits.PROTOCOL, DeclaredService.FILE)
                    .stream().flatMap(instance -> DeclaredService.of(instance).stream()).toList(), checks);
            report(set.errors(), set.warnings());
            Collection<DeclaredService> defined = set.services();
            defined.forEach(service -> register(seen, service));
            Set<InstanceKey> kept = defined.stream().map(service -> service.key(registrar.namespace()))
                    .collect(Collectors.toSet());
            registrar.current(CALLER).withAlias(ConsulTraits.PROTOCOL, DeclaredService.FILE).stream()
                    .map(RegisteredInstance::key).filter(key -> !kept.contains(key))
                    .forEach(key -> audited("instance.deregister", key, () -> {
                        AuditContext.handlesIncident();
                        registrar.deregister(CALLER, key);
                    }));
        } catch (IOException | UncheckedIOException e) {
            report(List.of(folder + " cannot be read, so its services stay as they are: " + e), List.of());
        }
    }

    private void report(List<String> newErrors, List<String> newWarnings) {
        troubles.noteLasting(OperatorWarnings.Kind.BROKEN_DEFINITIONS, CALLER, newErrors, errors);
        if (!newWarnings.equals(warnings)) {
            troubles.noteLasting(OperatorWarnings.Kind.UNKNOWN_KEY, CALLER, newWarnings, warnings);
        }
        errors = newErrors;
        warnings = newWarnings;
    }

    private void register(RegistrySnapshot seen, DeclaredService defined) {
        DeclaredService service = defined.isNodeCheck()
                ? defined
                : defined.withNodeResults(
                        NodeCheckInstances.results(registrar, ForeignNames.host(defined.declared().host())));
        InstanceKey key = service.key(registrar.namespace());
        boolean unchanged = seen.findInstance(key).flatMap(present -> DeclaredService.of(present)
                .filter(before -> registrar.isRegisteredAs(present, service.after(before, true)))).isPresent();
        if (unchanged) {
            return;
        }
        try {
            audited("instance.register", key, () -> registrar.register(CALLER, seen, service, true));
            troubles.noteUnsupported(CALLER, service.checks());
        } catch (RuntimeException e) {
            if (!(e instanceof RegistryException || e instanceof InvalidArgumentException || Reserve.isLackOfRoom(e))) {
                throw e;
            }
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

    private List<Path> files() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.(json|hcl)")).sorted()
                    .toList();
        }
    }
}
