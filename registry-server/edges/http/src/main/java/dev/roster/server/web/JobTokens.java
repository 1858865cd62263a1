package dev.roster.server.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The tokens that a deployment gives its jobs, each in a file that members read too. A token is compared only on the requests of its
 * job. The {@link dev.roster.server.security.Authenticator} does not know it, so on every other path and protocol it is invalid.
 */
public final class JobTokens {

    /** Tokens are not rate limited, so they must be too long to guess. */
    private static final int MIN_LENGTH = 32;

    private static final Job METRICS = new Job("metrics", Role.NONE);
    private static final Job BACKUP = new Job("backup", Role.ADMIN);
    private static final Job APPLY = new Job("apply", Role.ADMIN);

    /** A backup's name has the id of the cluster, which is in its status. */
    private static final Map<String, Job> BY_REQUEST = Map.of("GET /actuator/prometheus", METRICS,
            "GET /api/v1/cluster", BACKUP, "GET /api/v1/cluster/backup", BACKUP,
            "POST /api/v1/manifests", APPLY, "POST /api/v1/manifests/preview", APPLY);

    private final @Nullable Path folder;
    private final BooleanSupplier hasAdmin;

    private record Job(String name, Role role) {}

    /**
     * Creates the tokens.
     *
     * @param folder null if there are none
     * @param hasAdmin whether the first admin exists, who would never be created after the users of a manifest
     */
    public JobTokens(@Nullable Path folder, BooleanSupplier hasAdmin) {
        this.folder = folder;
        this.hasAdmin = hasAdmin;
    }

    /** Returns the job whose request this is, if the credentials are its token. */
    Optional<Caller> identify(Credentials credentials, HttpServletRequest request) {
        if (folder == null || !(credentials instanceof Credentials.Bearer bearer)) {
            return Optional.empty();
        }
        Job job = BY_REQUEST.get(request.getMethod() + " " + request.getRequestURI());
        if (job == null || !isIn(folder.resolve(job.name), bearer.secret())) {
            return Optional.empty();
        }
        if (bearer.secret().length() < MIN_LENGTH) {
            throw new UnauthenticatedException(
                    "The token for " + job.name + " needs at least " + MIN_LENGTH + " characters");
        }
        if (job.role == Role.ADMIN && !hasAdmin.getAsBoolean()) {
            throw new UnauthenticatedException("This member is still starting. Try again");
        }
        return Optional
                .of(new Caller("(" + job.name + " job)", job.role, Caller.Means.TOKEN, request.getRemoteAddr(), null));
    }

    /** Reads the file each time, so that a token is replaced or revoked without a restart. */
    private static boolean isIn(Path file, String secret) {
        try {
            return MessageDigest.isEqual(secret.getBytes(UTF_8), Files.readString(file).strip().getBytes(UTF_8));
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            // Users' tokens must keep working on these paths.
            LoggerFactory.getLogger(JobTokens.class).warn("The token in {} cannot be read: {}", file, e.toString());
            return false;
        }
    }
}
