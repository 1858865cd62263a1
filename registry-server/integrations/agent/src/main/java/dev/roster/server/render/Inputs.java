package dev.roster.server.render;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.registry.Instance;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The data that a template reads. A null namespace means the client's. */
interface Inputs {

    /** Returns the instances of a service that are to be called, by id. */
    List<Instance> callable(@Nullable String namespace, String service) throws TemplateError;

    /** Returns all instances of a service, by id. */
    List<Instance> instances(@Nullable String namespace, String service) throws TemplateError;

    Optional<ConfigItem> config(@Nullable String namespace, String name) throws TemplateError;

    Optional<KeyEntry> key(KeyTree tree, @Nullable String namespace, String key) throws TemplateError;

    /** Returns the keys with a prefix, in order. */
    List<KeyEntry> keys(KeyTree tree, @Nullable String namespace, String prefix) throws TemplateError;
}
