package dev.roster.server.manifest;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.security.Caller;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates between one section of manifests and the feature that stores its objects. */
interface SectionMapper {

    /** Returns a stored object in its exported form, from the local replica. */
    Optional<Object> find(Caller caller, ObjectId id);

    /** Validates a declaration as completely as its feature will. Writes nothing. */
    Desired read(Caller caller, ObjectId id, YamlValue value, Context context);

    /** Returns why {@link #delete} would be rejected. */
    default Optional<String> obstacleToDeleting(Caller caller, ObjectId id) {
        return Optional.empty();
    }

    /** Describes {@link #delete}, for the kinds of object on which instances or tokens can depend. */
    default Optional<Deletion> deletion(Caller caller, ObjectId id) {
        return Optional.empty();
    }

    void delete(Caller caller, ObjectId id);

    /** Describes the access to these namespaces that a stored object gives; empty if it gives none. */
    default Optional<String> accessTo(Set<String> namespaces, Caller caller, ObjectId id) {
        return Optional.empty();
    }

    /**
     * A valid declaration.
     *
     * @param form what {@link #find} returns after the write
     * @param secretsDiffer whether it needs the write even if the form is the stored one
     */
    record Desired(Object form, boolean secretsDiffer, Runnable write) {

        Desired(Object form, Runnable write) {
            this(form, false, write);
        }
    }

    /** What a declaration may refer to. */
    interface Context {

        /** Requires an object to exist after this run. */
        void requireExisting(ObjectId id, YamlValue reference);

        Map<String, String> secrets();

        /** Adds a deletion to those that the run must have confirmed, if anything depends on it. */
        void requireConfirmed(Deletion deletion);
    }
}
