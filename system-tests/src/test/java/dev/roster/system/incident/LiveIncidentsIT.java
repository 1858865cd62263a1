package dev.roster.system.incident;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Plays ten incidents on real applications and three members. {@code -Droster.server.jar} names another release. */
@Tag("long")
@Isolated
class LiveIncidentsIT {
    private static final String TEN = "bad-value-in-inventory|bad-shared-value|bad-flag-in-orders|timeout-too-short"
            + "|bad-value-and-a-leader-change|inventory-crashes|inventory-is-drained|maintenance-of-the-host-of-inventory"
            + "|the-database-of-inventory-fails|one-instance-of-orders-fails";

    @Test
    void theFirstFindingNamesTheCause(@TempDir Path directory) throws Exception {
        String wanted = System.getProperty("roster.incidents", TEN);
        Path folder = Optional.ofNullable(System.getProperty("roster.incidents.record")).map(Path::of).orElse(null);
        Queue<Incident> left = new ConcurrentLinkedQueue<>(
                Incident.all().stream().filter(one -> one.name().matches(wanted)).toList());
        List<Score> scores = new CopyOnWriteArrayList<>();
        try (Members members = new Members(); ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Chain> chains = new ArrayList<>();
            try {
                while (chains.size() < Integer.getInteger("roster.incidents.chains", 2)) {
                    chains.add(new Chain(members, "chain-" + chains.size(), directory));
                }
                for (Future<Boolean> played : threads.invokeAll(chains.stream().<Callable<Boolean>>map(chain -> () -> {
                    for (Incident next = left.poll(); next != null; next = left.poll()) {
                        scores.add(chain.play(next, folder));
                    }
                    return true;
                }).toList())) {
                    played.get();
                }
            } finally {
                for (Chain chain : chains) {
                    chain.close();
                }
            }
        }
        Score.check(scores);
    }
}
