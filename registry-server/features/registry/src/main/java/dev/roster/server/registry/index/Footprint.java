package dev.roster.server.registry.index;

import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.store.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap of an index in bytes. Characters take as much as in the store. The objects around them are counted apart, since
 * a short text takes many times its length.
 */
final class Footprint {

    /** The records of one instance or service, with its places in the trees and in the lists that protocols keep. */
    private static final int RECORD_BYTES = 700;

    private static final int CHECK_BYTES = 400;

    /** A string and its array, with its place in a collection. */
    private static final int TEXT_BYTES = 56;

    private Footprint() {}

    static long ofCharacters(@Nullable KeyValue stored) {
        return stored == null ? 0 : (long) stored.key().size() + stored.value().size();
    }

    /** Without its instances. */
    static long of(IndexedService service) {
        ServiceDefinition definition = service.definition();
        long texts = 2L * (definition.metadata().size() + definition.selectors().size()) + service.tags().size();
        return service.exists() ? RECORD_BYTES + texts * TEXT_BYTES : 0;
    }

    static long of(@Nullable RegisteredInstance instance) {
        if (instance == null) {
            return 0;
        }
        Registration registration = instance.registration();
        long texts = registration.traits().tags().size()
                + 2L * (registration.traits().metadata().size() + registration.endpoint().ports().size());
        Origin origin = registration.origin();
        if (origin != null) {
            texts += origin.declared().tags().size()
                    + 2L * (origin.declared().metadata().size() + origin.details().size() + origin.aliases().size());
        }
        return RECORD_BYTES + texts * TEXT_BYTES + (long) registration.checks().size() * CHECK_BYTES;
    }
}
