package dev.roster.console.gateway;

import dev.roster.api.Page;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.ApiResponse;
import dev.roster.client.RosterClient;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Every operation of the API in the name of one user, by its path. Controllers take it as a parameter. Safe for concurrent use;
 * every method blocks and throws {@link RefusedException} or {@link ServerAwayException}.
 */
public final class Api {
    private static final int MAX_PAGE = 1_000;

    private final ApiOperations operations;
    private final Supplier<ApiOperations> withoutRetries;

    Api(RosterClient client) {
        this(client.api(), () -> client.retryingFor(Duration.ZERO).api());
    }

    Api(ApiOperations operations, Supplier<ApiOperations> withoutRetries) {
        this.operations = operations;
        this.withoutRetries = withoutRetries;
    }

    /** Returns what a call is answered with. */
    public <T> T ask(ApiCall call, Class<T> type) {
        return ConfirmationNeededException.unlessConfirmed(call,
                sent -> Calls.answer(() -> operations.ask(sent, type)));
    }

    /** Returns what a call is answered with, nothing if the server refuses it with {@code code}. */
    public <T> Optional<T> find(ApiCall call, Class<T> type, String code) {
        try {
            return Optional.of(ask(call, type));
        } catch (RefusedException e) {
            if (e.is(code)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns a page of a list. */
    public <T> Page<T> list(ApiCall call, Class<T> type) {
        return Calls.answer(() -> operations.list(call, type));
    }

    /** Returns all pages of a list. A page is requested only when the stream reaches it. */
    public <T> Stream<T> all(ApiCall call, Class<T> type) {
        ApiCall first = call.query("limit", MAX_PAGE);
        return Stream.iterate(Optional.of(list(first, type)), Optional::isPresent,
                page -> page.map(Page::nextCursor).map(cursor -> list(first.query("cursor", cursor), type)))
                .flatMap(page -> page.orElseThrow().items().stream());
    }

    /** Returns the same API, with calls that fail at once instead of waiting for an election. */
    public Api withoutRetries() {
        return new Api(withoutRetries.get(), withoutRetries);
    }

    /** Makes a call whose answer does not matter. */
    public void tell(ApiCall call) {
        var _ = ConfirmationNeededException.unlessConfirmed(call, sent -> {
            Calls.tell(() -> operations.tell(sent));
            return true;
        });
    }

    /** Makes a call that removes something. A refusal with {@code code} means that it is already gone. */
    public void tellUnlessGone(ApiCall call, String code) {
        try {
            tell(call);
        } catch (RefusedException e) {
            if (!e.is(code)) {
                throw e;
            }
        }
    }

    /** Sends a call once and returns the response, whatever its status. */
    public ApiResponse exchange(ApiCall call, int maxBytes) {
        return Calls.answer(() -> operations.exchange(call, maxBytes));
    }

    /** Copies an answer of any size as it comes. */
    public void download(ApiCall call, OutputStream out) throws IOException {
        Calls.copy(() -> operations.download(call, out));
    }
}
