package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.testing.Applications;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** What other threads see while a refresh replaces the beans in {@code @RefreshScope} and the property sources. */
class RefreshScopeTest {
    @RegisterExtension
    final Applications applications = new Applications();

    private LiveApplication run(String content) {
        return new LiveApplication(applications, Application.class, content);
    }

    @Test
    void aSlowCallEndsOnTheOldBeanAndHoldsUpNeitherTheRefreshNorNewCalls() throws Exception {
        LiveApplication application = run("text=old");
        Greeter greeter = application.bean(Greeter.class);
        Queue<String> closed = application.bean(Application.class).closed;
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<String> slow = CompletableFuture.supplyAsync(() -> greeter.greet(() -> {
            entered.complete(null);
            released.join();
        }), task -> new Thread(task).start());
        entered.get(60, TimeUnit.SECONDS);

        try {
            application.accept("text=new");
            application.accept("text=newer");
            assertThat(greeter.greet(() -> {})).isEqualTo("newer");
            assertThat(closed).containsExactly("new");
        } finally {
            released.complete(null);
        }

        assertThat(slow.get(60, TimeUnit.SECONDS)).isEqualTo("old");
        await().atMost(LiveApplication.SOON).untilAsserted(() -> assertThat(closed).containsExactly("new", "old"));
    }

    @Test
    void aRejectedVersionLeavesTheOldBeanInUse() {
        LiveApplication application = run("text=old");

        application.reject("text=new\nveto=true");

        assertThat(application.bean(Greeter.class).greet(() -> {})).isEqualTo("old");
        assertThat(application.bean(Application.class).closed).containsExactly("new");
    }

    @Test
    void aNewBeanGetsThePortOfTheOldOne() {
        LiveApplication application = run("text=old");
        int port = application.bean(Listener.class).port();

        application.accept("text=new");

        assertThat(application.bean(Listener.class).port()).isEqualTo(port);
    }

    @Test
    void anOldBeanDoesNotRemoveWhatTheNewOneHasRegistered() {
        LiveApplication application = run("text=old");
        Handlers handlers = application.bean(Handlers.class);

        application.accept("text=new");
        assertThat(handlers.byName).containsEntry("handler", "new").containsEntry("sign", "new");

        application.reject("text=newer\nveto=true");
        assertThat(handlers.byName).containsEntry("handler", "new").containsEntry("sign", "new");
    }

    @Test
    void noOtherThreadSeesAValueThatFailsTheTrial() {
        LiveApplication application = run("probe.size=1\nlimit=1");
        Probe.environment = application.bean(Environment.class);

        application.reject("probe.size=-1\nlimit=1");
        application.reject("probe.size=1\nlimit=-1");

        assertThat(Probe.SEEN_BY_OTHERS).containsOnly("1");
        assertThat(application.bean(Application.class).announced).hasValue(0);
    }

    static class Greeter implements AutoCloseable {
        private final String text;
        private final Queue<String> closed;

        Greeter(String text, Queue<String> closed) {
            this.text = text;
            this.closed = closed;
        }

        String greet(Runnable work) {
            work.run();
            return text;
        }

        @Override
        public void close() {
            closed.add(text);
        }
    }

    static class Listener implements AutoCloseable {
        private final ServerSocket socket;

        Listener(AtomicInteger port) throws IOException {
            socket = new ServerSocket(port.get(), 1, InetAddress.getLoopbackAddress());
            port.set(socket.getLocalPort());
        }

        int port() {
            return socket.isClosed() ? -1 : socket.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    static class Handlers {
        final Map<String, String> byName = new ConcurrentHashMap<>();

        void register(String name, String text) {
            byName.put(name, text);
        }

        void unregister(String name) {
            byName.remove(name);
        }
    }

    @RefreshScope
    static class Handler implements AutoCloseable {
        private final Handlers handlers;

        Handler(Handlers handlers, @Value("${text:none}") String text) {
            this.handlers = handlers;
            handlers.register("handler", text);
        }

        @Override
        public void close() {
            handlers.unregister("handler");
        }
    }

    @RefreshScope
    static class Sign {
        Sign(Handlers handlers, @Value("${text:none}") String text) {
            handlers.register("sign", text);
        }
    }

    @RefreshScope
    static class Limit {
        Limit(@Value("${limit:0}") int limit) {
            if (limit < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    /** Asks another thread for its property while an invalid value is bound. */
    @ConfigurationProperties("probe")
    @SuppressWarnings({"NonFinalStaticField", "NullAway.Init"})
    static class Probe {
        static final Queue<String> SEEN_BY_OTHERS = new ConcurrentLinkedQueue<>();
        static volatile Environment environment;

        public void setSize(int size) {
            if (size < 0) {
                SEEN_BY_OTHERS.add(CompletableFuture
                        .supplyAsync(() -> environment.getRequiredProperty("probe.size"),
                                task -> new Thread(task).start())
                        .join());
                throw new IllegalArgumentException("negative");
            }
        }
    }

    @Import({LiveApplication.Refresh.class, Limit.class, Handlers.class, Handler.class, Sign.class})
    @EnableConfigurationProperties(Probe.class)
    static class Application {
        final Queue<String> closed = new ConcurrentLinkedQueue<>();
        final AtomicInteger announced = new AtomicInteger();
        private final AtomicInteger port = new AtomicInteger();

        @EventListener(EnvironmentChangeEvent.class)
        void changed() {
            announced.incrementAndGet();
        }

        @Bean
        @RefreshScope
        Greeter greeter(@Value("${text:none}") String text) {
            return new Greeter(text, closed);
        }

        @Bean
        @RefreshScope
        Listener listener() throws IOException {
            return new Listener(port);
        }
    }
}
