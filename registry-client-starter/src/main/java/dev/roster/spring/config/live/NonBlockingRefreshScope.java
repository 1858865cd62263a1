package dev.roster.spring.config.live;

import dev.roster.spring.config.binding.BindingProblems;
import java.net.BindException;
import java.nio.channels.OverlappingFileLockException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.InstanceAlreadyExistsException;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.NestedExceptionUtils;

/**
 * {@code @RefreshScope} without waiting. Spring Cloud destroys a bean under a write lock, so that one slow call holds up
 * all later ones. Here new calls get the new bean at once, and the old one is destroyed when its last call has ended.
 *
 * <p>Calls wait only for a bean that cannot exist beside its predecessor, because both need one port, file or name.
 */
public final class NonBlockingRefreshScope extends RefreshScope {

    private static final Pattern IN_USE = Pattern.compile("(?is).*\\b(already|duplicate|in use|locked)\\b.*");
    private static final int PATIENCE_SECONDS = 30;

    private final ApplicationEventPublisher events;
    private final ScopedBeanTraits traits;
    private final Map<String, Instance> current = new ConcurrentHashMap<>();
    private final Set<Instance> retired = ConcurrentHashMap.newKeySet();
    // Both are set only for the moment between two calls by Spring, and belong to this scope's context.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Call> entering = new ThreadLocal<>();
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Instance> creating = new ThreadLocal<>();
    private volatile @Nullable Renewal renewal;

    public NonBlockingRefreshScope(ApplicationEventPublisher events, ScopedBeanTraits traits) {
        this.events = events;
        this.traits = traits;
    }

    @Override
    public Object get(String name, ObjectFactory<?> factory) {
        Call call = entering.get();
        if (call != null && call.name.equals(name)) {
            entering.remove();
        } else {
            call = null;
        }
        Renewal running = renewal;
        if (running != null && running.thread.equals(Thread.currentThread())) {
            return running.get(name, factory);
        }
        Instance instance;
        do {
            instance = current.computeIfAbsent(name, Instance::new);
        } while (!instance.acquire());
        try {
            Object bean = instance.bean(factory);
            if (call != null) {
                call.instance = instance;
                instance = null;
            }
            return bean;
        } catch (RuntimeException e) {
            getErrors().put(name, e);
            throw e;
        } finally {
            if (instance != null) {
                instance.leave();
            }
        }
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback) {
        Instance instance = creating.get();
        if (instance != null) {
            instance.destruction = callback;
        }
    }

    /** The caller destroys the bean. */
    @Override
    public @Nullable Object remove(String name) {
        Instance instance = current.remove(name);
        return instance == null ? null : instance.bean;
    }

    /** Spring Cloud's proxy takes the read lock, asks for the bean, calls it, and unlocks. */
    @Override
    protected ReadWriteLock getLock(String name) {
        return new Call(name);
    }

    @Override
    public boolean refresh(String name) {
        String target = ScopedProxyUtils.isScopedTarget(name) ? name : ScopedProxyUtils.getTargetBeanName(name);
        boolean existed = destroy(target);
        if (existed) {
            events.publishEvent(new RefreshScopeRefreshedEvent(target));
        }
        return existed;
    }

    @Override
    public void refreshAll() {
        List.copyOf(current.keySet()).forEach(this::destroy);
        events.publishEvent(new RefreshScopeRefreshedEvent());
    }

    @Override
    protected boolean destroy(String name) {
        getErrors().remove(name);
        Instance instance = current.remove(name);
        if (instance != null) {
            instance.retire();
        }
        return instance != null;
    }

    /** Called when the context closes. */
    @Override
    public void destroy() {
        List.copyOf(current.keySet()).forEach(this::destroy);
        retired.forEach(Instance::awaitDestruction);
    }

    /** Begins the renewal of all beans by this thread. One at a time. */
    Renewal beginRenewal() {
        return new Renewal();
    }

    /** New beans, which only the renewing thread sees until they are published. */
    final class Renewal {
        private final Thread thread = Thread.currentThread();
        private final Set<Instance> before = current.values().stream().filter(instance -> instance.bean != null)
                .collect(Collectors.toSet());
        private final Map<String, Instance> staged = new HashMap<>();

        /** Runs a task to which all beans of the scope are new ones. */
        void stage(Runnable task) {
            renewal = this;
            try {
                task.run();
            } finally {
                renewal = null;
            }
        }

        private Object get(String name, ObjectFactory<?> factory) {
            Instance fresh = staged.computeIfAbsent(name, Instance::new);
            Instance old = current.get(name);
            if (old == null || old.equals(fresh) || old.destruction == null) {
                return fresh.bean(factory);
            } else if (!old.isExclusive()) {
                try {
                    return fresh.bean(factory);
                } catch (RuntimeException e) {
                    if (!isConflict(e)) {
                        throw e;
                    }
                }
            }
            // Callers wait for this monitor.
            synchronized (fresh) {
                current.put(name, fresh);
                old.retire();
                old.awaitDestruction();
                return fresh.bean(factory);
            }
        }

        /** Returns whether a bean can be created before it is known that the version is valid. */
        boolean canTry(String name) {
            Instance old = current.get(name);
            Object bean = old == null ? null : old.bean;
            return old != null && bean != null && traits.isSelfContained(name, bean) && !old.isExclusive();
        }

        /** Puts the new beans into use. One that has not been created is so at its next call. */
        void publish() {
            List<Instance> old = new ArrayList<>(current.values());
            staged.forEach(
                    (name, instance) -> old.add(Objects.requireNonNullElse(current.put(name, instance), instance)));
            old.stream().filter(instance -> !instance.equals(staged.get(instance.name))).forEach(instance -> {
                current.remove(instance.name, instance);
                instance.retire();
            });
            getErrors().clear();
            events.publishEvent(new RefreshScopeRefreshedEvent());
        }

        /** Destroys every bean that may have got the new values, or whose successor has left them somewhere. */
        void undo() {
            staged.keySet().stream().filter(traits::changesSharedState).forEach(NonBlockingRefreshScope.this::destroy);
            current.values().stream().filter(instance -> !before.contains(instance)).toList()
                    .forEach(instance -> destroy(instance.name));
            staged.values().forEach(Instance::retire);
            staged.clear();
        }
    }

    private static boolean isConflict(RuntimeException failure) {
        return BindingProblems.find(failure, BindException.class) != null
                || BindingProblems.find(failure, OverlappingFileLockException.class) != null
                || BindingProblems.find(failure, InstanceAlreadyExistsException.class) != null
                || IN_USE.matcher(String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage()))
                        .matches();
    }

    private final class Instance {
        final String name;
        volatile @Nullable Object bean;
        volatile @Nullable Runnable destruction;
        /** The calls in progress, and one more until it is retired. */
        private final AtomicInteger users = new AtomicInteger(1);
        private volatile @Nullable Thread destroying;
        private final AtomicBoolean inService = new AtomicBoolean(true);
        private final CountDownLatch destroyed = new CountDownLatch(1);

        Instance(String name) {
            this.name = name;
        }

        Object bean(ObjectFactory<?> factory) {
            Object existing = bean;
            return existing != null ? existing : create(factory);
        }

        private synchronized Object create(ObjectFactory<?> factory) {
            retired.stream().filter(old -> old.name.equals(name) && !old.equals(this) && old.isExclusive())
                    .forEach(Instance::awaitDestruction);
            Instance outer = creating.get();
            creating.set(this);
            try {
                Object created = Objects.requireNonNullElseGet(bean, factory::getObject);
                bean = created;
                return created;
            } finally {
                creating.set(outer);
            }
        }

        /** Returns whether its destruction would undo what the creation of its successor has done. */
        boolean isExclusive() {
            Object existing = bean;
            return existing != null && destruction != null && traits.unregisters(name, existing);
        }

        boolean acquire() {
            return users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
        }

        /** Ends a call, which is not to wait for a destruction either. */
        void leave() {
            if (users.decrementAndGet() > 0) {
                return;
            } else if (destruction == null) {
                destroy();
                return;
            }
            Thread thread = new Thread(this::destroy, "roster-refresh-scope");
            thread.setDaemon(true);
            thread.start();
        }

        void retire() {
            if (inService.getAndSet(false)) {
                retired.add(this);
                if (users.decrementAndGet() == 0) {
                    destroy();
                }
            }
        }

        private void destroy() {
            destroying = Thread.currentThread();
            try {
                Objects.requireNonNullElse(destruction, () -> {}).run();
            } finally {
                retired.remove(this);
                destroyed.countDown();
            }
        }

        void awaitDestruction() {
            if (Thread.currentThread().equals(destroying)) {
                // Its destroy method calls the bean through the proxy.
                return;
            }
            try {
                boolean unused = destroyed.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** One call through a proxy. It locks nothing, but keeps the bean that it gets from being destroyed. */
    @SuppressWarnings("serial") // It extends a lock only to have the methods that the proxy does not call.
    private final class Call extends ReentrantLock implements ReadWriteLock {
        final String name;
        @Nullable
        Instance instance;

        Call(String name) {
            this.name = name;
        }

        @Override
        public Lock readLock() {
            return this;
        }

        @Override
        public Lock writeLock() {
            return this;
        }

        @Override
        public void lock() {
            entering.set(this);
        }

        @Override
        public void unlock() {
            entering.remove();
            if (instance != null) {
                instance.leave();
            }
        }
    }
}
