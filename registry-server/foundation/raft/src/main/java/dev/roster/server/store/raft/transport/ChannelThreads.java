package dev.roster.server.store.raft.transport;

import io.netty.channel.EventLoopGroup;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes Netty's event loops shut down at once. Atomix 3.1.12 would wait for a quiet period of two seconds. */
final class ChannelThreads implements InvocationHandler {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final EventLoopGroup threads;

    private ChannelThreads(EventLoopGroup threads) {
        this.threads = threads;
    }

    static EventLoopGroup of(EventLoopGroup threads) {
        return (EventLoopGroup) Proxy.newProxyInstance(EventLoopGroup.class.getClassLoader(),
                new Class<?>[]{EventLoopGroup.class}, new ChannelThreads(threads));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("shutdownGracefully")) {
            return threads.shutdownGracefully(0, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
        try {
            return method.invoke(threads, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
