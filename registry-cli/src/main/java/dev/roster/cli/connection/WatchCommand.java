package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.RosterUnavailableException;
import dev.roster.client.WatchStatus;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that prints what a stream brings, until it is stopped. The client resumes the stream at any member. */
public abstract class WatchCommand extends ApiCommand {
    private static final int BACKLOG = 1000;

    @Option(names = "--count", paramLabel = "NUMBER", description = "End after this many events. Default: never.")
    private long count = Long.MAX_VALUE;

    private final BlockingQueue<Result> events = new ArrayBlockingQueue<>(BACKLOG);
    private volatile @Nullable RosterRejectedException refusal;

    /** Opens the stream, whose listener calls {@link #emit}, and returns how to ask for its status. */
    protected abstract Supplier<WatchStatus> open(NamespaceApi api);

    /** Reads what is watched, and so throws if the caller may not. */
    protected abstract void read(NamespaceApi api);

    protected final void refuse(RosterRejectedException reason) {
        refusal = reason;
    }

    protected final void emit(Result event) {
        try {
            events.put(event);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    protected Result run(NamespaceApi api) throws InterruptedException, Refused {
        read(api);
        Supplier<WatchStatus> status = open(api);
        boolean connected = true;
        long left = count;
        while (true) {
            Result event = events.poll(3, TimeUnit.SECONDS);
            if (event != null) {
                if (--left <= 0) {
                    return event;
                }
                print(event);
            } else if (refusal != null) {
                throw refusal;
            } else if (connected != status.get().connected()) {
                connected = !connected;
                api.terminal().err()
                        .println(connected ? "roster: Connected again." : "roster: Not connected; retrying.");
            } else if (!connected) {
                try {
                    read(api);
                } catch (RosterUnavailableException e) {
                    // Only a refusal, as of an expired token, ends the watch.
                    if (Failures.isEndedLogin(e)) {
                        throw e;
                    }
                }
            }
        }
    }
}
