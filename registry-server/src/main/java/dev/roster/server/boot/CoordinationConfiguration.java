package dev.roster.server.boot;

import dev.roster.server.coordination.Barriers;
import dev.roster.server.coordination.ClaimDirectory;
import dev.roster.server.coordination.ClaimWaiters;
import dev.roster.server.coordination.Claims;
import dev.roster.server.coordination.CoordinationCounts;
import dev.roster.server.coordination.Counters;
import dev.roster.server.coordination.Queues;
import dev.roster.server.coordination.Semaphores;
import dev.roster.server.coordination.Sessions;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.InstantSource;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Locks, elections, semaphores, counters, queues and barriers. */
@Configuration(proxyBeanMethods = false)
@Import({Claims.class, ClaimDirectory.class, Semaphores.class, Counters.class, Queues.class, Barriers.class,
        CoordinationCounts.class})
class CoordinationConfiguration {

    @Bean
    Sessions coordinationSessions(Store store, InstantSource clock, SecureRandom random) {
        return new Sessions(store, clock, random);
    }

    @Bean
    ClaimWaiters waitingRoom(Store store, Reauthorization reauthorization, MeterRegistry meters) {
        return new ClaimWaiters(store, reauthorization, System::nanoTime, meters);
    }

    /** Releases waiting requests before the web server stops, which would otherwise wait for them. */
    @Bean
    SmartLifecycle waitingRoomDoor(ClaimWaiters room) {
        return new SmartLifecycle() {
            @Override
            public void start() {
                room.open();
            }

            @Override
            public void stop() {
                room.close();
            }

            @Override
            public boolean isRunning() {
                return room.isOpen();
            }
        };
    }
}
