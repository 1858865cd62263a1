package dev.roster.server.doctor;

import dev.roster.internal.Sizes;
import dev.roster.server.doctor.Finding.Level;
import dev.roster.server.settings.MemberCapacity;
import dev.roster.server.settings.ProcessMemory;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/** Checks versions, memory, open files, and whether the clock is plausible. */
final class MachineCheck {

    /** With a smaller heap, the store's limit is below 128 MiB. */
    private static final long LEAST_HEAP_BYTES = 512L << 20;

    /** Log files, libraries and peers need far fewer, but a server with fewer connections is useless. */
    private static final long LEAST_OPEN_FILES = 1024;

    /** Early Java builds carry a release date in the future. */
    private static final int EARLY_MONTHS = 6;

    /** A file's timestamp may come from a file server, and a member may have just written it. */
    private static final Duration FILE_TOLERANCE = Duration.ofSeconds(10);

    private final Machine machine;
    private final ServerSettings settings;

    MachineCheck(Machine machine, ServerSettings settings) {
        this.machine = machine;
        this.settings = settings;
    }

    Finding versions(Instant now) {
        boolean old = machine.javaReleased().plusYears(1).isBefore(LocalDate.ofInstant(now, ZoneOffset.UTC));
        return new Finding(old ? Level.WARNING : Level.GOOD, "versions",
                "Roster %s, which knows data version %s, on Java %s of %s".formatted(
                        Objects.requireNonNullElse(machine.roster(), "of no release"), DataVersion.NEWEST,
                        machine.java(), machine.javaReleased()),
                "a Java of the last 12 months",
                "It lacks security fixes: install a newer package of Roster, or a newer Java.");
    }

    Finding memory() {
        long state = settings.roster().store().maxBytes(machine.heap());
        long fitting = AtomixReplicator.fittingStateBytes(machine.heap());
        String found = "a heap of %s in %s of memory, in which the store may hold %s"
                .formatted(Sizes.text(machine.heap()), Sizes.text(machine.memory()), Sizes.text(state));
        if (!ProcessMemory.fits(machine.heap(), machine.memory())) {
            return Finding.bad("memory", found, Sizes.text(ProcessMemory.BESIDE_HEAP_BYTES) + " beside the heap",
                    "The system would kill the member under load: give it more memory, or its JVM a lower -Xmx.");
        }
        if (state > fitting) {
            return Finding.warning("memory", found, "a store of at most " + Sizes.text(fitting),
                    "Lower roster.store.max-size, or give the JVM a higher -Xmx.");
        }
        return new Finding(machine.heap() < LEAST_HEAP_BYTES ? Level.WARNING : Level.GOOD, "memory", found,
                "a heap of " + Sizes.text(LEAST_HEAP_BYTES) + " or more",
                "Give the member more memory, or its JVM a higher -Xmx.");
    }

    Optional<Finding> openFiles() {
        MemberCapacity capacity = MemberCapacity.of(settings.roster(), settings.protocols(), settings.maxConnections(),
                machine.heap(), machine.openFiles());
        long http = Objects.requireNonNullElse(settings.maxConnections(),
                Math.max(MemberCapacity.BASE_CONNECTIONS, Math.max(capacity.connections(), capacity.streams())));
        long protocols = Objects.requireNonNullElse(settings.protocols().maxConnections(),
                Math.max(MemberCapacity.BASE_PROTOCOL_CONNECTIONS, capacity.protocolConnections()));
        long wanted = http + (settings.protocols().protocols().isEmpty() ? 0 : protocols);
        return machine.openFiles().stream()
                .mapToObj(limit -> new Finding(
                        limit >= wanted ? Level.GOOD : limit < LEAST_OPEN_FILES ? Level.BAD : Level.WARNING,
                        "open-files", "a process may have " + limit, wanted + " or more, one for each connection",
                        "Raise the limit (ulimit -n, or LimitNOFILE of the unit), or lower server.jetty.max-connections."))
                .findFirst();
    }

    /** @param lastWritten when the data was last changed, if there is any */
    Finding clock(Instant now, Optional<Instant> lastWritten) {
        String found = "it is " + now.truncatedTo(ChronoUnit.SECONDS);
        String cure = "Set the clock, and synchronize it with NTP: certificates, tokens and schedules depend on it.";
        if (LocalDate.ofInstant(now, ZoneOffset.UTC).isBefore(machine.javaReleased().minusMonths(EARLY_MONTHS))) {
            return Finding.bad("clock", found, "a time after " + machine.javaReleased() + ", when this Java came out",
                    cure);
        }
        if (lastWritten.isEmpty()) {
            return Finding.good("clock", found, "a time after this Java came out");
        }
        return new Finding(now.plus(FILE_TOLERANCE).isBefore(lastWritten.get()) ? Level.WARNING : Level.GOOD, "clock",
                found, "no earlier than the last write, " + lastWritten.get().truncatedTo(ChronoUnit.SECONDS), cure);
    }
}
