package dev.roster.server.backup.schedule;

import java.io.IOException;

/** A backup was read completely and is corrupt. Other failures do not imply damage. */
public final class DamagedBackupException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedBackupException(String message) {
        super(message);
    }
}
