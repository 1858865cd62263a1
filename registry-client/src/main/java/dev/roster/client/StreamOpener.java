package dev.roster.client;

import dev.roster.api.Problem;
import dev.roster.api.watch.WatchMove;
import dev.roster.api.watch.WatchRequest;
import dev.roster.client.Transport.Attempt;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Opens watch streams: at the current address, or at another one when a member asks for a move. */
final class StreamOpener {
    private static final Logger LOG = LoggerFactory.getLogger(StreamOpener.class);

    private final Transport transport;
    private final AddressBook addresses;
    private final RevisionFloor floor;
    private final Supplier<Credentials> credentials;

    StreamOpener(Transport transport, AddressBook addresses, RevisionFloor floor, Supplier<Credentials> credentials) {
        this.transport = transport;
        this.addresses = addresses;
        this.floor = floor;
        this.credentials = credentials;
    }

    /**
     * The result of an attempt.
     *
     * @param atLeast the revision that a snapshot must have
     */
    record Opening(URI address, long atLeast, Transport.Opened response) {

        /** Returns whether the member works, but does not accept this stream. */
        boolean isDeclined() {
            Problem problem = response.attempt() instanceof Attempt.Failed failed ? failed.problem() : null;
            return response.attempt() instanceof Attempt.Refused
                    || (problem != null && (problem.status() == 429 || problem.code().equals("overloaded")));
        }
    }

    Opening open(URI address, WatchRequest request, @Nullable LogLevelReceiver logLevels) throws InterruptedException {
        Call call = Call.watch(request).withHeader(WatchMove.HEADER, "true");
        if (logLevels != null) {
            call = call.withHeader("Roster-Log-Levels-For", logLevels.instance());
        }
        return new Opening(address, floor.revision(), transport.open(address, call, credentials));
    }

    /**
     * Opens the successor of a stream that is still open, and sends later requests there too.
     *
     * @param event the data of the {@code move} event
     * @return null if no member accepts it; the client then keeps its stream
     */
    @Nullable
    Opening move(URI from, String event, WatchRequest request, @Nullable LogLevelReceiver logLevels)
            throws InterruptedException {
        try {
            Set<URI> targets = new LinkedHashSet<>();
            Json.read(event, WatchMove.class).target(from).ifPresent(targets::add);
            targets.add(addresses.other(from));
            for (URI target : targets) {
                Opening opening = open(target, request, logLevels);
                if (opening.response().attempt() instanceof Attempt.Answered) {
                    addresses.moveTo(target);
                    return opening;
                }
                LOG.debug("The watch stream cannot move to {}: {}", target, opening.response().attempt());
            }
        } catch (RosterException | JacksonException e) {
            LOG.debug("The watch stream cannot move", e);
        }
        return null;
    }
}
