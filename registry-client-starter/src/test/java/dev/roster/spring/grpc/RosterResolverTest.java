package dev.roster.spring.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.discovery.ServiceView;
import dev.roster.spring.testing.Applications;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;

/** The resolver without a channel, and with a name service whose responses the test gives. */
class RosterResolverTest {
    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60))
            .pollInterval(Duration.ofMillis(20));

    @RegisterExtension
    final Applications applications = new Applications().with("spring.cloud.gateway.server.webflux.enabled", "false");

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final SynchronizationContext sync = new SynchronizationContext((thread, e) -> events.add(e.toString()));
    private final Map<String, CompletableFuture<String>> names = new ConcurrentHashMap<>();
    private final ResolverUpdates updates = new ResolverUpdates(() -> () -> events.add("acknowledged"));
    private ServiceView view;

    @AfterEach
    void stop() {
        names.values().forEach(name -> name.complete(""));
        threads.shutdownNow();
    }

    @Test
    void aDrainIsAcknowledgedOnlyWhenABusyChannelHasAppliedIt() {
        applications.roster().register("stock", "a", "127.0.0.1", 1).register("stock", "b", "127.0.0.1", 2);
        start();
        SOON.until(() -> events.equals(List.of("[/127.0.0.1:1, /127.0.0.1:2]")));
        CompletableFuture<Boolean> free = new CompletableFuture<>();
        threads.execute(() -> sync.execute(() -> {
            events.clear();
            free.join();
        }));
        SOON.until(events::isEmpty);

        applications.roster().say("stock", "a", "draining");
        SOON.until(() -> view.callable("stock").size() == 1);
        updates.changed("stock");
        assertThat(events).isEmpty();

        free.complete(true);
        SOON.until(() -> events.equals(List.of("[/127.0.0.1:2]", "acknowledged")));
    }

    @Test
    void aChannelThatIsIdleOrShutDownHoldsNoAcknowledgement() {
        applications.roster().register("stock", "a", "127.0.0.1", 1);
        RosterResolver resolver = start();
        SOON.until(() -> events.size() == 1);

        sync.execute(() -> {
            resolver.shutdown();
            resolver.update(() -> events.add("released"));
            updates.changed("stock");
        });

        SOON.until(() -> events.equals(List.of("[/127.0.0.1:1]", "released")));
    }

    @Test
    void aSlowOrUnknownHostDelaysNoOtherAndIsLookedUpAgain() {
        names.put("slow", new CompletableFuture<>());
        names.put("late", CompletableFuture.completedFuture(""));
        applications.roster().register("stock", "a", "slow", 1).register("stock", "b", "late", 2).register("stock", "c",
                "127.0.0.1", 3);
        RosterResolver resolver = start();
        SOON.until(() -> events.equals(List.of("[/127.0.0.1:3]", "[/127.0.0.1:3]")));

        names.get("slow").complete("127.0.0.2");
        SOON.until(() -> events.contains("[/127.0.0.2:1, /127.0.0.1:3]"));

        names.put("slow", CompletableFuture.completedFuture(""));
        names.put("late", CompletableFuture.completedFuture("127.0.0.3"));
        sync.execute(resolver::refresh);
        SOON.until(() -> events.contains("[/127.0.0.2:1, /127.0.0.3:2, /127.0.0.1:3]"));
    }

    private RosterResolver start() {
        view = applications
                .run(WebApplicationType.NONE, GrpcChannelsTest.Caller.class, "--roster.discovery.lookup-timeout=30s")
                .getBean(ServiceView.class);
        NameResolver.Args args = NameResolver.Args.newBuilder().setDefaultPort(443).setProxyDetector(address -> null)
                .setSynchronizationContext(sync).setOffloadExecutor(threads).setScheduledExecutorService(threads)
                .setServiceConfigParser(new NameResolver.ServiceConfigParser() {
                    @Override
                    public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> config) {
                        throw new UnsupportedOperationException();
                    }
                }).build();
        RosterResolver resolver = new RosterResolver("stock",
                new ChannelSources(view, updates, this::lookUp, false, null), args);
        sync.execute(() -> resolver.start(new NameResolver.Listener2() {
            @Override
            public void onResult(NameResolver.ResolutionResult result) {
                events.add(result.getAddressesOrError().getValue().stream().map(group -> group.getAddresses().get(0))
                        .toList().toString());
            }

            @Override
            public void onError(Status error) {
                events.add(error.toString());
            }
        }));
        return resolver;
    }

    private List<InetAddress> lookUp(String host) throws UnknownHostException {
        String address = names.containsKey(host) ? names.get(host).join() : host;
        if (address.isEmpty()) {
            throw new UnknownHostException(host);
        }
        return List.of(InetAddress.getByName(address));
    }
}
