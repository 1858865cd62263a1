package dev.roster.system.incident;

import dev.roster.system.incident.Recording.Entry;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Sends what real applications sent during each incident to three members again, at the same pace, many side by side. */
@Tag("long")
@Isolated
class RecordedIncidentsIT {
    private static final int SIDE_BY_SIDE = 17;

    @Test
    void theFirstFindingNamesTheCause() throws Exception {
        String wanted = System.getProperty("roster.incidents", ".*");
        Map<Boolean, List<Incident>> byLeader = Incident.all().stream().filter(one -> one.name().matches(wanted))
                .collect(Collectors.partitioningBy(Incident::changesTheLeader));
        List<Score> scores = new ArrayList<>();
        try (Members members = new Members(); ExecutorService some = Executors.newFixedThreadPool(SIDE_BY_SIDE)) {
            for (Future<Score> score : some.invokeAll(byLeader.get(false).stream()
                    .<Callable<Score>>map(one -> () -> replay(members, one, () -> {})).toList())) {
                scores.add(score.get());
            }
            // They share one change of the leader.
            CyclicBarrier together = new CyclicBarrier(Math.max(1, byLeader.get(true).size()), members::killLeader);
            for (Future<Score> score : some.invokeAll(byLeader.get(true).stream()
                    .<Callable<Score>>map(one -> () -> replay(members, one, together::await)).toList())) {
                scores.add(score.get());
            }
        }
        Score.check(scores);
    }

    private interface LeaderChange {
        void run() throws Exception;
    }

    private static Score replay(Members members, Incident incident, LeaderChange leaderChange) throws Exception {
        String namespace = "replay-" + Integer.toHexString(incident.name().hashCode());
        Score score = new Score(incident);
        members.watch(namespace, score::see);
        Map<String, InputStream> streams = new HashMap<>();
        Map<String, ExecutorService> senders = new HashMap<>();
        long began = System.nanoTime();
        for (Entry recorded : Recording.read(incident)) {
            Entry entry = new Entry(recorded.millis(), recorded.source(), recorded.method(),
                    recorded.path().replaceAll("chain-\\d", namespace),
                    recorded.headers().entrySet().stream().filter(one -> !one.getKey().equals("roster-min-revision"))
                            .collect(Collectors.toMap(Map.Entry::getKey,
                                    one -> one.getValue().replaceAll("chain-\\d", namespace))),
                    recorded.body().replaceAll("chain-\\d", namespace));
            TimeUnit.NANOSECONDS.sleep(began + entry.millis() * 1_000_000 - System.nanoTime());
            switch (entry.method()) {
                case "CAUSE" -> score.caused(entry.source());
                case "END" -> members.unwatch(namespace);
                case "LEADER" -> leaderChange.run();
                case "CLOSE" -> streams.getOrDefault(entry.source(), InputStream.nullInputStream()).close();
                default -> {
                    if (entry.isStream()) {
                        members.send(entry, HttpResponse.BodyHandlers.ofInputStream())
                                .ifPresent(response -> streams.put(entry.source(), response.body()));
                    } else if (entry.source().equals("operator")) {
                        members.operate(entry);
                    } else {
                        senders.computeIfAbsent(entry.source(),
                                _ -> Executors.newSingleThreadExecutor(Thread.ofVirtual().factory()))
                                .execute(() -> members.send(entry, HttpResponse.BodyHandlers.discarding()));
                    }
                }
            }
            // What took longer than in the recording delays the rest, so that nothing is sent in a burst.
            began = Math.max(began, System.nanoTime() - (entry.millis() + 500) * 1_000_000);
        }
        senders.values().forEach(ExecutorService::close);
        for (InputStream stream : streams.values()) {
            stream.close();
        }
        return score;
    }
}
