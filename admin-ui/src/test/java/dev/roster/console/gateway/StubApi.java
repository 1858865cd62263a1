package dev.roster.console.gateway;

import dev.roster.api.Page;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.ApiResponse;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Function;

/** An API whose responses come from a function of the request line, such as {@code GET /namespaces?limit=1}. */
public record StubApi(Function<String, Object> responses) implements ApiOperations {

    public Api api() {
        return new Api(this, () -> this);
    }

    @Override
    public <T> T ask(ApiCall call, Class<T> type) {
        return type.cast(responses.apply(call.toString().replaceFirst("/api/v1", "")));
    }

    @Override
    public <T> Page<T> list(ApiCall call, Class<T> type) {
        List<?> items = ask(call, List.class);
        return new Page<>(1, items.stream().map(type::cast).toList(), null);
    }

    @Override
    public void tell(ApiCall call) {
        ask(call, Object.class);
    }

    @Override
    public void download(ApiCall call, OutputStream out) {
        throw new AssertionError(call + " needs a real server");
    }

    @Override
    public ApiResponse exchange(ApiCall call, int maxBytes) {
        throw new AssertionError(call + " needs a real server");
    }
}
