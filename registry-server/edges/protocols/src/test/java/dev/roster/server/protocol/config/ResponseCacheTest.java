package dev.roster.server.protocol.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.effective.ConfigEnvironments;
import dev.roster.server.config.effective.Labels;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a member answers that reaches no leader. */
class ResponseCacheTest {
    private static final ConfigRequest REQUEST = ConfigRequest.of("/orders/dev", Map.of(), "");
    private static final Caller READER = Callers.of(Role.READER);

    private final LocalStore local = new LocalStore();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final FairCpuExecutor heavy = new FairCpuExecutor(
            new FairCpuExecutor.WorkLimits(1, 1, Duration.ofMinutes(1)), meters);

    @AfterEach
    void close() {
        heavy.close();
        local.close();
    }

    @Test
    void refusesUntilItHasCaughtUpOnce() {
        assertThatThrownBy(() -> withoutLeader(false).get(READER, REQUEST)).hasMessageContaining("has not caught up");
    }

    @Test
    void makesOneAnswerFromItsOwnDataForAllWhoAskAtOnce() throws Exception {
        ResponseCache answers = withoutLeader(true);
        Callable<ResponseCache.Answer> ask = () -> answers.get(READER, REQUEST);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(200, ask))).extracting(Future::resultNow)
                    .containsOnly(ask.call());
        }

        assertThat(meters.counter("roster.protocol.config.made").count()).isOne();
        assertThat(meters.counter("roster.protocol.config.unconfirmed").count()).isEqualTo(201);
    }

    private ResponseCache withoutLeader(boolean caughtUp) {
        Store cutOff = (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[]{Store.class},
                (_, method, arguments) -> method.getName().equals("linearizableView")
                        ? new CompletableFuture<>()
                        : method.invoke(local.store, arguments));
        ConfigEnvironments environments = new ConfigEnvironments(cutOff,
                new ConfigSecrets(SecretVault.closed(cutOff, local.clock)), new Labels(NamespaceName.DEFAULT, Map.of()),
                null);
        return new ResponseCache(environments, () -> caughtUp, heavy, meters);
    }
}
