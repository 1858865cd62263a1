package dev.roster.server.store.raft.simulation;

import io.atomix.cluster.messaging.ManagedMessagingService;
import io.atomix.cluster.messaging.MessagingException;
import io.atomix.cluster.messaging.MessagingService;
import io.atomix.utils.net.Address;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Carries messages between simulated processes. It is harsher than TCP: single messages are lost, and overtake each other. It has
 * no connections, names or TLS, so it does not test the transport. A request to a process that has ended is refused.
 */
public final class SimulatedNetwork {

    /** Atomix's limit for a request that names none. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final int LATENCY_NANOS = 500_000;

    private final EventLoop loop = EventLoop.current();
    private final Map<String, Endpoint> endpoints = new HashMap<>();
    private final Map<Address, String> names = new HashMap<>();
    private final List<Function<Message, Duration>> faults = new ArrayList<>();
    private final List<Predicate<Message>> resets = new ArrayList<>();
    private final List<BiConsumer<Message, byte[]>> observers = new ArrayList<>();
    private final Set<Call> open = new LinkedHashSet<>();
    private final Map<Link, Long> disturbedUntil = new HashMap<>();

    private record Link(String one, String other) {

        static Link between(String one, String other) {
            return one.compareTo(other) < 0 ? new Link(one, other) : new Link(other, one);
        }
    }

    private record Call(Message request, long deadline) {}

    /** A request, or the response to it: then sender and receiver are exchanged, and the payload is still the request's. */
    public record Message(String from, String to, String subject, byte[] request, boolean isResponse) {

        /** Tells whether it belongs to a call of Raft, such as {@code append}. */
        public boolean is(String call) {
            return subject.endsWith("-" + call);
        }

        public boolean concerns(String member) {
            return from.equals(member) || to.equals(member);
        }
    }

    /** Returns the end of the calling process. A member that restarts gets a new one. */
    public ManagedMessagingService join(String member, Address address) {
        names.put(address, member);
        return new Endpoint(member, address);
    }

    /** Loses messages; returns what ends the fault. */
    public Runnable lose(Predicate<Message> which) {
        return delay(message -> which.test(message) ? NEVER : Duration.ZERO);
    }

    /** Loses messages with their connection, so that the caller learns of it at once; returns what ends the fault. */
    public Runnable reset(Predicate<Message> which) {
        resets.add(which);
        return () -> resets.remove(which);
    }

    /** Delays messages; returns what ends the fault. */
    public Runnable delay(Function<Message, Duration> by) {
        faults.add(by);
        return () -> faults.remove(by);
    }

    /** Cuts some members off from all others; returns what ends the fault. */
    public Runnable partition(List<String> side) {
        return lose(message -> side.contains(message.from()) != side.contains(message.to()));
    }

    /** Removes a running member's handler of a call, which an older release would lack. */
    public void removeHandler(String member, String call) {
        endpoints.get(member).handlers.keySet().removeIf(subject -> subject.endsWith(call));
    }

    /** Ends all faults. Messages that are delayed still arrive late. */
    public void heal() {
        faults.clear();
        resets.clear();
    }

    /** Shows an observer each message with its payload, in the task that sends it and before any fault applies. */
    public void observe(BiConsumer<Message, byte[]> observer) {
        observers.add(observer);
    }

    /** Returns the time until which two members may be waiting for a message that was lost or delayed. */
    public long disturbedUntil(String one, String other) {
        return disturbedUntil.getOrDefault(Link.between(one, other), 0L);
    }

    private void disturb(Message message, long until) {
        disturbedUntil.merge(Link.between(message.from(), message.to()), until, Math::max);
    }

    private void transmit(Call call, Message message, SimulatedProcess sender, Runnable arrival, Runnable refusal) {
        // What a task sends after a sync has not left when the process is killed during the sync.
        loop.afterSyncs(() -> {
            long delay = 0;
            boolean reset = false;
            if (!message.from().equals(message.to())) {
                for (Function<Message, Duration> fault : faults) {
                    delay += fault.apply(message).toNanos();
                }
                reset = resets.stream().anyMatch(which -> which.test(message));
            }
            if (reset || delay > 0) {
                disturb(message, delay < NEVER.toNanos() ? loop.nanoTime() + delay : call.deadline());
            }
            if (sender.isAlive() && delay < NEVER.toNanos()) {
                loop.after(delay + loop.random().nextInt(LATENCY_NANOS), reset ? refusal : arrival);
            }
        });
    }

    private final class Endpoint implements ManagedMessagingService {

        private final String name;
        private final Address address;
        private final SimulatedProcess process = loop.process();
        private final SimulatedExecutor thread = new SimulatedExecutor(1, Thread::new);
        private final Map<String, BiFunction<Address, byte[], CompletableFuture<byte[]>>> handlers = new HashMap<>();
        private boolean running;

        Endpoint(String name, Address address) {
            this.name = name;
            this.address = address;
        }

        private CompletableFuture<byte[]> call(Address to, String subject, byte[] payload, Duration timeout) {
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            String peer = names.getOrDefault(to, "a member that has never run");
            Message back = new Message(peer, name, subject, payload, true);
            Runnable refusal = () -> thread.execute(() -> response.completeExceptionally(new ConnectException(peer)));
            long limit = (timeout == null ? TIMEOUT : timeout).toNanos();
            Call call = new Call(new Message(name, peer, subject, payload, false), loop.effectTime() + limit);
            open.add(call);
            observers.forEach(observer -> observer.accept(call.request(), payload));
            transmit(call, call.request(), process, () -> {
                Endpoint other = endpoints.get(peer);
                if (other == null || !other.running || !other.process.isAlive()) {
                    transmit(call, back, process, refusal, refusal);
                } else {
                    other.thread.execute(() -> other.handle(address, subject, payload).whenComplete((result, error) -> {
                        if (error == null) {
                            observers.forEach(observer -> observer.accept(back, result));
                        }
                        transmit(call, back, other.process,
                                () -> thread.execute(() -> complete(response, result, error)), refusal);
                    }));
                }
            }, refusal);
            var timer = thread.schedule(() -> {
                response.completeExceptionally(new TimeoutException(subject + " to " + peer));
            }, limit, TimeUnit.NANOSECONDS);
            response.whenComplete((result, error) -> {
                timer.cancel(false);
                open.remove(call);
            });
            return response;
        }

        private CompletableFuture<byte[]> handle(Address from, String subject, byte[] payload) {
            var handler = handlers.get(subject);
            return handler == null
                    ? CompletableFuture.failedFuture(new MessagingException.NoRemoteHandler())
                    : handler.apply(from, payload);
        }

        private static void complete(CompletableFuture<byte[]> response, byte[] result, Throwable error) {
            if (error == null) {
                response.complete(result);
            } else {
                response.completeExceptionally(
                        error instanceof MessagingException ? error : new MessagingException.RemoteHandlerFailure());
            }
        }

        @Override
        public Address address() {
            return address;
        }

        @Override
        public CompletableFuture<Void> sendAsync(Address to, String subject, byte[] payload, boolean keepAlive) {
            CompletableFuture<Void> written = new CompletableFuture<>();
            Message message = new Message(name, names.getOrDefault(to, "nobody"), subject, payload, false);
            Runnable refusal = () -> thread.execute(() -> written.completeExceptionally(new ConnectException()));
            observers.forEach(observer -> observer.accept(message, payload));
            transmit(new Call(message, loop.effectTime() + TIMEOUT.toNanos()), message, process, () -> {
                Endpoint other = endpoints.get(message.to());
                if (other == null || !other.running || !other.process.isAlive()) {
                    refusal.run();
                } else {
                    thread.execute(() -> written.complete(null));
                    other.thread.execute(() -> other.handle(address, subject, payload));
                }
            }, refusal);
            return written;
        }

        @Override
        public CompletableFuture<byte[]> sendAndReceive(Address to, String subject, byte[] payload,
                boolean keepAlive) {
            return call(to, subject, payload, null);
        }

        @Override
        public CompletableFuture<byte[]> sendAndReceive(Address to, String subject, byte[] payload, boolean keepAlive,
                Executor executor) {
            return sendAndReceive(to, subject, payload, keepAlive, null, executor);
        }

        @Override
        public CompletableFuture<byte[]> sendAndReceive(Address to, String subject, byte[] payload, boolean keepAlive,
                Duration timeout) {
            return call(to, subject, payload, timeout);
        }

        @Override
        public CompletableFuture<byte[]> sendAndReceive(Address to, String subject, byte[] payload, boolean keepAlive,
                Duration timeout, Executor executor) {
            return call(to, subject, payload, timeout).whenCompleteAsync((result, error) -> {}, executor);
        }

        @Override
        public void registerHandler(String subject, BiConsumer<Address, byte[]> handler, Executor executor) {
            registerHandler(subject, (from, payload) -> {
                handler.accept(from, payload);
                return new byte[0];
            }, executor);
        }

        @Override
        public void registerHandler(String subject, BiFunction<Address, byte[], byte[]> handler, Executor executor) {
            handlers.put(subject,
                    (from, payload) -> CompletableFuture.supplyAsync(() -> handler.apply(from, payload), executor));
        }

        @Override
        public void registerHandler(String subject, BiFunction<Address, byte[], CompletableFuture<byte[]>> handler) {
            handlers.put(subject, handler);
        }

        @Override
        public void unregisterHandler(String subject) {
            handlers.remove(subject);
        }

        @Override
        public CompletableFuture<MessagingService> start() {
            running = true;
            endpoints.put(name, this);
            // The process before this one has left them without a response.
            open.stream().filter(call -> call.request().to().equals(name))
                    .forEach(call -> disturb(call.request(), call.deadline()));
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public CompletableFuture<Void> stop() {
            running = false;
            return CompletableFuture.completedFuture(null);
        }
    }
}
