package dev.roster.server.registry.check;

import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.CheckTls;
import dev.roster.server.registry.instance.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs active checks. Resolves the host once and connects to the address that the policy approved, which defeats DNS
 * rebinding. Blocking and thread-safe.
 */
public final class Probe implements Prober.Caller {
    private static final Logger log = LoggerFactory.getLogger(Probe.class);

    private final CallPolicy policy;
    private final Resolver resolver;
    private final LongSupplier nanoTime;
    private final GrpcCall grpc = new GrpcCall();

    /** Resolves host names, like {@link InetAddress#getAllByName}. */
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** Creates a probe, which the caller must close. */
    public Probe(CallPolicy policy, Resolver resolver, LongSupplier nanoTime) {
        this.policy = policy;
        this.resolver = resolver;
        this.nanoTime = nanoTime;
    }

    @Override
    public Result call(Endpoint endpoint, CheckMethod.Call check) {
        return call(endpoint, check, false);
    }

    /** Runs a check that may follow redirects, though only to the same scheme, host and port. */
    public Result call(Endpoint endpoint, CheckMethod.Call check, boolean followsRedirects) {
        CheckTls tls = check.tls();
        if (tls != null && !policy.unverifiedTls() && !tls.isVerified()) {
            return Result.critical("members may not call without verifying the certificate");
        }
        Duration timeout = check.schedule().timeout();
        Deadline deadline = new Deadline(nanoTime, timeout);
        try {
            Optional<InetAddress> permitted = Arrays.stream(resolver.resolve(endpoint.host()))
                    .filter(policy.addresses()::permits).findFirst();
            if (permitted.isEmpty()) {
                return Result.critical("checks may not call " + endpoint.host());
            }
            Integer port = check.port();
            return call(new Target(endpoint.host(), permitted.get(), port == null ? endpoint.port() : port), check,
                    deadline, followsRedirects);
        } catch (SocketTimeoutException e) {
            return Result.critical("no answer within " + timeout);
        } catch (UnknownHostException e) {
            return Result.critical("the host is not known");
        } catch (SSLException e) {
            return Result.critical(e.getCause() instanceof SocketTimeoutException
                    ? "no answer within " + timeout
                    : "TLS: " + reason(e));
        } catch (IOException | GeneralSecurityException e) {
            return Result.critical(reason(e));
        } catch (RuntimeException e) {
            // For example, a library rejects the name. Without a result the failure would go unnoticed.
            log.warn("A check of {} could not be made", endpoint.host(), e);
            return Result.critical("the check could not be made: " + reason(e));
        }
    }

    private static String reason(Exception e) {
        String message = e.getMessage();
        return message == null || message.isBlank() ? "the connection was broken" : message;
    }

    private Result call(Target target, CheckMethod.Call check, Deadline deadline, boolean followsRedirects)
            throws IOException, GeneralSecurityException {
        return switch (check) {
            case CheckMethod.Tcp _ -> tcp(target, deadline);
            case CheckMethod.Http http -> HttpCall.make(target, http, deadline, followsRedirects);
            case CheckMethod.Grpc health -> grpc.make(target, health, deadline);
        };
    }

    private static Result tcp(Target target, Deadline deadline) throws IOException {
        try (Socket _ = BoundedSocket.connect(target, deadline)) {
            return new Result(CheckStatus.PASSING, "connected to port " + target.port());
        }
    }

    @Override
    public void close() {
        grpc.close();
    }
}
