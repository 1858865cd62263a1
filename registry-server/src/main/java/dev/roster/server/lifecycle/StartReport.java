package dev.roster.server.lifecycle;

import dev.roster.server.settings.DataDirectory;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the URL, data directory and sign-in once the server listens and the first admin is known. Thread-safe. */
public final class StartReport {
    private static final Logger log = LoggerFactory.getLogger("roster.start");

    private final DataDirectory data;
    private @Nullable String url;
    private @Nullable String signIn;
    private boolean printed;

    public StartReport(DataDirectory data) {
        this.data = data;
    }

    /** Records that the server listens. */
    public synchronized void listening(String atUrl) {
        url = atUrl;
        if (signIn == null) {
            log.info("Listening on {}, not ready yet: waiting for the store and its first admin", atUrl);
        }
        print();
    }

    /** Records how the first admin signs in. Logs are collected, also from a container's terminal, so it only names the file. */
    synchronized void settled(Optional<Path> passwordFile) {
        signIn = passwordFile.map(file -> "admin, password in " + file + " (change it, then delete the file)")
                .orElse("with a user or token of this cluster");
        print();
    }

    /** Records that security is switched off. */
    public synchronized void open() {
        signIn = "not needed: security is off, everybody on this machine is an admin";
        print();
    }

    private void print() {
        if (printed || url == null || signIn == null) {
            return;
        }
        printed = true;
        log.info("""
                Roster is ready

                    URL      {}
                    Data     {}
                    Sign in  {}
                """, url, data.path(), signIn);
    }
}
