package dev.roster.cli.run;

import dev.roster.cli.command.Refused;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Queues the signals of this process. A shutdown hook cannot tell them apart, so this uses {@code sun.misc.Signal}; by
 * reflection, because the compiler's warning about it cannot be suppressed.
 */
final class Signals implements AutoCloseable {
    /** The JVM needs QUIT and USR2 itself. */
    private static final List<String> NAMES = List.of("TERM", "INT", "HUP", "USR1");

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final Map<String, Object> previous = new HashMap<>();

    Signals() throws Refused {
        try {
            for (String name : NAMES) {
                Consumer<Object> listener = signal -> received.add(name);
                Object handler = MethodHandleProxies.asInterfaceInstance(Class.forName("sun.misc.SignalHandler"),
                        MethodHandles.publicLookup()
                                .findVirtual(Consumer.class, "accept", MethodType.methodType(void.class, Object.class))
                                .bindTo(listener));
                install(name, handler).ifPresent(old -> previous.put(name, old));
            }
        } catch (ReflectiveOperationException e) {
            throw new Refused("This Java runtime cannot forward signals. Use one with the module jdk.unsupported.");
        }
    }

    /** Returns the handler that was replaced; empty if the system lacks the signal, as Windows lacks HUP. */
    private static Optional<Object> install(String name, Object handler) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            return Optional.ofNullable(signal.getMethod("handle", signal, Class.forName("sun.misc.SignalHandler"))
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), handler));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    /** Returns the name of the next signal, if one arrives in time. */
    Optional<String> next(Duration wait) throws InterruptedException {
        return Optional.ofNullable(received.poll(wait.toMillis(), TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        previous.forEach(Signals::install);
    }
}
