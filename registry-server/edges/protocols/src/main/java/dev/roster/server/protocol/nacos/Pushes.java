package dev.roster.server.protocol.nacos;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The queued and the unacknowledged pushes of one client. Confined to the connection's thread. */
final class Pushes {
    static final int MAX_UNACKNOWLEDGED = 32;
    static final int RESEND_SECONDS = 3;
    static final int GIVE_UP_SECONDS = 20;

    private final BooleanSupplier ready;
    private final Consumer<Push> out;
    private final Map<Object, Supplier<@Nullable Push>> due = new LinkedHashMap<>();
    private final Map<Object, Sent> unacknowledged = new HashMap<>();
    private long lastId;
    private long second;

    private record Sent(String id, Push push, long second) {}

    Pushes(BooleanSupplier ready, Consumer<Push> out) {
        this.ready = ready;
        this.out = out;
    }

    void add(Object subject, Supplier<@Nullable Push> latest) {
        due.put(subject, latest);
        flush();
    }

    void withdraw(Object subject) {
        due.remove(subject);
    }

    void acknowledge(String id) {
        unacknowledged.values().removeIf(sent -> sent.id.equals(id));
        flush();
    }

    void flush() {
        var waiting = due.entrySet().iterator();
        while (waiting.hasNext() && unacknowledged.size() < MAX_UNACKNOWLEDGED && ready.getAsBoolean()) {
            var next = waiting.next();
            Object subject = next.getKey();
            if (!unacknowledged.containsKey(subject)) {
                Push push = next.getValue().get();
                waiting.remove();
                if (push != null) {
                    send(subject, push);
                }
            }
        }
    }

    /** Call every second; returns whether the client still responds. */
    boolean tick() {
        second++;
        for (Sent sent : unacknowledged.values()) {
            long age = second - sent.second;
            if (age >= GIVE_UP_SECONDS) {
                return false;
            }
            if (age % RESEND_SECONDS == 0 && ready.getAsBoolean()) {
                out.accept(sent.push);
            }
        }
        return true;
    }

    private void send(Object subject, Push push) {
        String id = Long.toString(++lastId);
        push.body().put("requestId", id);
        unacknowledged.put(subject, new Sent(id, push, second));
        out.accept(push);
    }
}
