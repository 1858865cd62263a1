package dev.roster.system.sso;

import static dev.roster.system.sso.Providers.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.directory.Visitor;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The ways in which a person reaches each member, and how long they keep working. */
final class Access implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final List<RosterProcess> members;
    private final List<Visitor> visitors = new ArrayList<>();
    private final List<Way> ways = new ArrayList<>();
    private final List<Callable<Way>> streams = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private record Way(String name, Callable<Boolean> works) {}

    interface Step {
        void take(Visitor visitor) throws IOException, InterruptedException;
    }

    Access(List<RosterProcess> members) {
        this.members = members;
    }

    /** Opens a session on each member. A shared one would be ended for all by the first member that denies it. */
    void console(String name, Step signIn) throws Exception {
        for (RosterProcess member : members) {
            Visitor browser = visit(member);
            signIn.take(browser);
            ways.add(new Way(name, browser::isSignedIn));
        }
    }

    /** Adds requests and a stream with these credentials on each member. */
    void api(String name, String authorization) {
        for (RosterProcess member : members) {
            Visitor program = visit(member);
            ways.add(new Way(name, () -> {
                HttpResponse<String> response = program.send("GET", "/identity", authorization, "");
                assertThat(response.statusCode()).as(response.body()).isIn(200, 401);
                return response.statusCode() == 200;
            }));
            streams.add(() -> {
                CompletableFuture<String> events = program.watch(authorization,
                        "{\"configs\": [{\"namespace\": \"shop\", \"name\": \"orders\"}]}");
                return new Way(name + ", open stream", () -> events.getNow(null) == null);
            });
        }
    }

    /** Comes last, because the stream of a password ends by itself within {@code recheck-after}. */
    void openStreams() throws Exception {
        for (Callable<Way> stream : streams) {
            ways.add(stream.call());
        }
    }

    void assertAllWork() throws Exception {
        for (Way way : ways) {
            assertThat(way.works().call()).as(way.name()).isTrue();
        }
    }

    /** Waits until no way works, and prints for each the seconds from the start of the cause until the last member denied it. */
    void assertEndedBy(String title, Step cause) throws Exception {
        assertAllWork();
        openStreams();
        Visitor admin = visit(members.getFirst());
        long began = System.nanoTime();
        cause.take(admin);
        System.out.printf("%s | the change itself | %.1f s%n", title, (System.nanoTime() - began) / 1e9);
        List<Future<Long>> ends = ways.stream().map(way -> threads.submit(() -> {
            SOON.alias(way.name()).dontCatchUncaughtExceptions().pollInterval(POLL).until(() -> !way.works().call());
            return System.nanoTime();
        })).toList();
        Map<String, Long> slowest = new LinkedHashMap<>();
        for (int i = 0; i < ways.size(); i++) {
            slowest.merge(ways.get(i).name(), ends.get(i).get() - began, Math::max);
        }
        slowest.forEach((name, nanos) -> System.out.printf("%s | %s | %.1f s%n", title, name, nanos / 1e9));
    }

    private Visitor visit(RosterProcess member) {
        visitors.add(new Visitor(member));
        return visitors.getLast();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        visitors.forEach(Visitor::close);
    }
}
