package dev.roster.server.cli;

import dev.roster.api.security.AuditVerification;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.ServerConnection;
import dev.roster.server.backup.BackupFile;
import dev.roster.server.security.audit.AuditBackup;
import dev.roster.server.security.audit.AuditTrail.AuditVerdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** Verifies the audit log of a running server, or of a backup. */
@Command(name = "audit", description = "Verifies the audit log.", footer = AuditCommand.EXAMPLE)
final class AuditCommand {
    static final String EXAMPLE = "%nExample: bin/roster audit verify monday.backup";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Command(name = "verify", description = "Checks whether the audit log of a running server, or of a backup, is intact.", footer = EXAMPLE)
    String verify(
            @Parameters(arity = "0..1", paramLabel = "FILE", description = "A backup, to be read without a server.") @Nullable Path file)
            throws IOException, Refused {
        return file == null ? online() : offline(file);
    }

    private String online() throws IOException, Refused {
        try (InputStream answer = server.get("/api/v1/audit/verification")) {
            AuditVerification found = JSON.readValue(answer.readAllBytes(), AuditVerification.class);
            return say(found.first(), found.last(), found.verified(), found.head(), found.pending(), found.badEntry(),
                    found.problem());
        }
    }

    private static String offline(Path file) throws IOException, Refused {
        if (!Files.isRegularFile(file)) {
            throw new Refused("There is no file " + file + ".");
        }
        // Verify the file first: a corrupt backup proves nothing.
        BackupFile.check(file);
        AuditVerdict found = AuditBackup.verify(file);
        AuditVerdict.Flaw flaw = found.flaw();
        return say(found.first(), found.last(), found.verified(), found.head(), found.pending(),
                flaw == null ? null : flaw.number(), flaw == null ? null : flaw.problem());
    }

    private static String say(long first, long last, long verified, String head, long pending, @Nullable Long bad,
            @Nullable String problem) throws Refused {
        if (bad != null) {
            throw new Refused(
                    "The audit log fails verification at entry %d: %s. %d entries are valid, from %d.".formatted(bad,
                            problem, verified, first));
        }
        return """
                The audit log is intact: entries %d to %d, %d of them; %d more wait to be added.
                The last entry has the hash %s: note it down, and see later whether entry %d still has it."""
                .formatted(first, last, verified, pending, head, last);
    }
}
