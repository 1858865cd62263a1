package dev.roster.spring.client;

import java.util.concurrent.ExecutorService;

/**
 * Lets an executor end with the application context without being a bean itself. Spring and other libraries look
 * executors up by type, even those that are no default candidates, and would run the application's tasks on them. For the
 * starter's own use.
 */
public record PrivateExecutor<T extends ExecutorService>(T executor) implements AutoCloseable {

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
