package dev.roster.server.backup.schedule;

import java.io.IOException;

/** A backup was read to its end, and is not what it should be. Other failures say nothing about the backup. */
public final class DamagedBackupException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedBackupException(String message) {
        super(message);
    }
}
