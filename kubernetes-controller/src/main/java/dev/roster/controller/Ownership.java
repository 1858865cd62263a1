package dev.roster.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.Optional;

/** Marks and recognizes the Kubernetes objects of one controller. */
record Ownership(String cluster) {
    static final String LABEL = "roster.dev/controller";
    private static final String SOURCE = "roster.dev/source";
    /** The name that the settings gave an object, in place of the one derived from its source. */
    private static final String NAME = "roster.dev/name";

    /** Returns the metadata of a new object for a service or item. */
    ObjectMeta mark(String namespace, String name, String source) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).addToLabels(LABEL, cluster)
                .addToAnnotations(SOURCE, source).build();
    }

    /** Returns the metadata of a new Service, whose name may have been chosen. */
    ObjectMeta markService(String namespace, String name, String source) {
        ObjectMeta metadata = mark(namespace, name, source);
        return name.equals(Names.inKubernetes(source))
                ? metadata
                : new ObjectMetaBuilder(metadata).addToAnnotations(NAME, name).build();
    }

    /** Returns the service or item of an owned object. A copy under another name, as tools make them, is foreign. */
    Optional<String> source(HasMetadata object) {
        ObjectMeta metadata = object.getMetadata();
        return Optional.ofNullable(metadata.getAnnotations().get(SOURCE))
                .filter(source -> cluster.equals(metadata.getLabels().get(LABEL))
                        && (object instanceof EndpointSlice || metadata.getName()
                                .equals(metadata.getAnnotations().getOrDefault(NAME, Names.inKubernetes(source)))));
    }

    boolean owns(HasMetadata object, String source) {
        return source(object).filter(source::equals).isPresent();
    }

    void require(HasMetadata object, String source) {
        if (!owns(object, source)) {
            throw new SyncException("%s %s exists and was not created for it; rename or delete one of them"
                    .formatted(object.getKind(), object.getMetadata().getName()));
        }
    }

    /** Whether any controller has created the object. */
    static boolean isImported(HasMetadata object) {
        return object.getMetadata().getLabels().containsKey(LABEL);
    }
}
