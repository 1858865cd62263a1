package dev.roster.server.console.roles;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Store;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;

/**
 * Records the requests that reach the API, and can stop each audited write at the store. So every form can be sent by every
 * user, against the same data.
 */
final class ApiRecorder implements BeanPostProcessor {
    private static final Set<String> WRITES = Set.of("commit", "grant", "grantWithNext", "revoke", "compact",
            "restore");

    /** What makes requests to one path different actions. */
    private static final Pattern ACTION = Pattern.compile("\"action\":\"\\w+\"|\"emergency\"");

    /** @param effect method, path and action */
    record Call(String effect, int status, boolean reachedTheStore) {}

    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private volatile boolean frozen;
    private volatile boolean stopped;
    private volatile String permissions;

    void freeze() {
        frozen = true;
    }

    /** Gives the console this response instead of the caller's permissions, or the real ones again for null. */
    void report(String json) {
        permissions = json;
    }

    /** Returns the calls that are made during some steps. */
    List<Call> during(Runnable steps) {
        calls.clear();
        steps.run();
        return List.copyOf(calls);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof JettyServletWebServerFactory factory) {
            factory.addServerCustomizers(server -> server.setHandler(new Recording(server.getHandler())));
        }
        if (!name.equals("store")) {
            return bean;
        }
        return Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[]{Store.class}, (_, method, args) -> {
            if (frozen && WRITES.contains(method.getName()) && AuditContext.caller().isPresent()) {
                stopped = true;
                throw new InvalidArgumentException("store", null, "one that is not frozen");
            }
            try {
                return method.invoke(bean, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private final class Recording extends Handler.Wrapper {
        Recording(Handler handler) {
            super(handler);
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            String path = request.getHttpURI().getPath();
            if (permissions != null && path.equals("/api/v1/identity/permissions")) {
                response.getHeaders().put("Content-Type", "application/json");
                Content.Sink.write(response, true, permissions, callback);
                return true;
            }
            if (path.startsWith("/api/") && !path.contains("/console-session")) {
                stopped = false;
                request.addHttpStreamWrapper(stream -> new RecordedStream(stream, request.getMethod() + " " + path));
            }
            return super.handle(request, response, callback);
        }
    }

    /** Records a call before its response leaves. */
    private final class RecordedStream extends HttpStream.Wrapper {
        private final String line;
        private final StringBuilder body = new StringBuilder();

        RecordedStream(HttpStream stream, String line) {
            super(stream);
            this.line = line;
        }

        @Override
        public Content.Chunk read() {
            Content.Chunk chunk = super.read();
            if (chunk != null) {
                body.append(StandardCharsets.UTF_8.decode(chunk.getByteBuffer().slice()));
            }
            return chunk;
        }

        @Override
        public void send(MetaData.Request request, MetaData.Response response, boolean last, ByteBuffer content,
                Callback callback) {
            if (response != null) {
                StringBuilder effect = new StringBuilder(line);
                ACTION.matcher(body).results().forEach(found -> effect.append(' ').append(found.group()));
                calls.add(new Call(effect.toString(), response.getStatus(), stopped));
            }
            super.send(request, response, last, content, callback);
        }
    }
}
