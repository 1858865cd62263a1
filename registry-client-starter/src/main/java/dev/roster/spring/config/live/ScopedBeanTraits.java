package dev.roster.spring.config.live;

/** What creating and destroying a bean in {@code @RefreshScope} does, which decides when it can be replaced. */
public interface ScopedBeanTraits {

    /** Returns whether creating it only takes values from the environment, so that it can be part of a trial. */
    boolean isSelfContained(String name, Object bean);

    /** Returns whether creating it writes a static field or changes another bean, which its destruction need not undo. */
    boolean changesSharedState(String name);

    /** Returns whether destroying it removes a name, file or static reference, which its successor would have taken. */
    boolean unregisters(String name, Object bean);
}
